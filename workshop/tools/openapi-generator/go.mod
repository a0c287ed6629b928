// What the clients in Go need, in versions that Debian's Go can build.
module planbase

go 1.18

require (
	golang.org/x/oauth2 v0.8.0
	gopkg.in/validator.v2 v2.0.1
)

require (
	github.com/golang/protobuf v1.5.2 // indirect
	golang.org/x/net v0.10.0 // indirect
	google.golang.org/appengine v1.6.7 // indirect
	google.golang.org/protobuf v1.28.0 // indirect
)

// Reads a plan with the generated client, adds a custom field, and writes the plan back.
package main

import (
	"context"
	"log"
	"os"

	openapi "planbase"
)

func main() {
	configuration := openapi.NewConfiguration()
	configuration.Servers = openapi.ServerConfigurations{{URL: os.Getenv("API_URL")}}
	configuration.AddDefaultHeader("Authorization", "Bearer "+os.Getenv("TOKEN"))
	plans := openapi.NewAPIClient(configuration).PlansAPI
	id := os.Getenv("PLAN_ID")
	plan, _, err := plans.GetPlan(context.Background(), id).Execute()
	if err != nil {
		log.Fatal(err)
	}
	plan.Custom["added"] = []any{"text", 3, 0.1, true}
	_, _, err = plans.ReplacePlan(context.Background(), id).IfMatch("*").Plan(*plan).Execute()
	if err != nil {
		log.Fatal(err)
	}
}

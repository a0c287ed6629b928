# Replacements for the images of the compose files, with the same programs from Debian, for machines without access to an
# image registry. The base has the packages. Each target has the name, user and entrypoint of the image that it replaces.
FROM planbase-test/base AS bun
COPY bun /usr/local/bin/bun
# The packages that `bun install` needs.
COPY packages /packages
ENV BUN_INSTALL_CACHE_DIR=/packages

FROM planbase-test/base AS redis
COPY redis-module.c /
RUN tcc -shared -nostdlib -o /usr/local/lib/module.so /redis-module.c && install -d -o redis -g redis /data
COPY gosu.sh /usr/local/bin/gosu
COPY redis-entrypoint.sh /usr/local/bin/docker-entrypoint.sh
# glibc refuses the libraries of tcc otherwise, because they don't say that they need no executable stack.
ENV GLIBC_TUNABLES=glibc.rtld.execstack=2
WORKDIR /data
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["redis-server"]

FROM planbase-test/base AS rabbitmq
ENV HOME=/var/lib/rabbitmq LANG=C.UTF-8 PATH=/usr/lib/rabbitmq/bin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
RUN mkdir -p /etc/rabbitmq/conf.d && chown -R rabbitmq:rabbitmq /etc/rabbitmq /var/lib/rabbitmq \
  && rm -f /var/lib/rabbitmq/.erlang.cookie
COPY gosu.sh /usr/local/bin/gosu
COPY rabbitmq-entrypoint.sh /usr/local/bin/docker-entrypoint.sh
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["rabbitmq-server"]

FROM planbase-test/base AS nginx
COPY nginx-entrypoint.sh /usr/local/bin/docker-entrypoint.sh
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["nginx", "-g", "daemon off;"]

FROM planbase-test/base AS prometheus
RUN mkdir /prometheus && chown 65534:65534 /prometheus
USER 65534:65534
ENTRYPOINT ["prometheus"]

FROM bun AS jaeger
COPY jaeger.ts /jaeger.ts
USER 10001
ENTRYPOINT ["bun", "/jaeger.ts"]

FROM bun AS kibana
COPY tini.sh /bin/tini
COPY kibana.ts /usr/local/bin/kibana-docker
USER 1000

FROM planbase-test/base AS elasticsearch
COPY tini.sh /bin/tini
COPY elasticsearch /usr/share/elasticsearch
COPY elasticsearch.sh /usr/local/bin/docker-entrypoint.sh
RUN useradd --uid 1000 --gid 0 elasticsearch && mkdir -p /usr/share/elasticsearch/data \
  && chown -R 1000:0 /usr/share/elasticsearch/data
USER 1000:0
ENTRYPOINT ["docker-entrypoint.sh"]

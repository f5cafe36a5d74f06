# HAProxy and Keepalived on one host, as in the report. The build context is lab/images.
FROM debian:trixie-slim
RUN apt-get update \
 && apt-get install -y --no-install-recommends haproxy keepalived openssl iproute2 procps \
 && rm -rf /var/lib/apt/lists/*
COPY common/render balancer/haproxy-admin balancer/make-certificate /usr/local/bin/
COPY balancer/service-defaults /etc/default/haproxy
COPY balancer/entrypoint.sh /usr/local/bin/entrypoint
ENTRYPOINT ["entrypoint"]

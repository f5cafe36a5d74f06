# pgpool-II with its watchdog, and Keepalived on one host. The build context is lab/images.
FROM debian:trixie-slim
RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends pgpool2 postgresql-client-17 keepalived iproute2 iputils-arping iputils-ping procps socat \
 && rm -rf /var/lib/apt/lists/*
# Bypass Debian's Perl wrapper for psql. It takes a third of each query's time, and all shoppers wait for some of these
# queries.
ENV PATH=/usr/lib/postgresql/17/bin:$PATH
COPY common/render pgpool/failover pgpool/pgpool-ready pgpool/watch-hosts /usr/local/bin/
COPY pgpool/ping /usr/local/lib/pgpool/
COPY pgpool/entrypoint.sh /usr/local/bin/entrypoint
ENTRYPOINT ["entrypoint"]

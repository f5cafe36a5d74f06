# PostgreSQL 17. The entrypoint decides whether it is the primary or a hot standby. The build context is lab/images.
FROM debian:trixie-slim
RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends postgresql-17 iproute2 nftables procps socat \
 && rm -rf /var/lib/apt/lists/* /var/lib/postgresql/*
# Adds the server programs, and bypasses Debian's Perl wrapper for psql.
ENV PATH=/usr/lib/postgresql/17/bin:$PATH
COPY common/render common/slow-relay postgres/pg-ready postgres/fill-connections /usr/local/bin/
COPY postgres/entrypoint.sh /usr/local/bin/entrypoint
ENTRYPOINT ["entrypoint"]

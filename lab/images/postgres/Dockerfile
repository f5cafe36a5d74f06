# PostgreSQL 17: primary or hot standby, as it finds out itself. The build context is lab/images.
FROM debian:trixie-slim
RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends postgresql-17 iproute2 nftables procps socat \
 && rm -rf /var/lib/apt/lists/* /var/lib/postgresql/*
# The servers' own programs; also psql itself, instead of Debian's Perl program that finds and starts it.
ENV PATH=/usr/lib/postgresql/17/bin:$PATH
COPY common/render common/slow-relay postgres/pg-ready postgres/fill-connections /usr/local/bin/
COPY postgres/entrypoint.sh /usr/local/bin/entrypoint
ENTRYPOINT ["entrypoint"]

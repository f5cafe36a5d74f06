# A GlusterFS server, with one brick of each volume. The build context is lab/images.
FROM debian:trixie-slim
RUN apt-get update \
 && apt-get install -y --no-install-recommends glusterfs-server iproute2 procps \
 && rm -rf /var/lib/apt/lists/*
COPY gluster/form-volumes gluster/gluster-ready gluster/keep-bricks /usr/local/bin/
COPY gluster/entrypoint.sh /usr/local/bin/entrypoint
ENTRYPOINT ["entrypoint"]

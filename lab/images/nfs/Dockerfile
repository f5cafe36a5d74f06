# nfs-ganesha, a user-space NFS server, because many kernels have none. The build context is lab/images.
FROM debian:trixie-slim
# netbase: rpcbind does not start without /etc/services.
RUN apt-get update \
 && apt-get install -y --no-install-recommends nfs-ganesha nfs-ganesha-vfs rpcbind netbase libnfs-utils iproute2 procps \
 && rm -rf /var/lib/apt/lists/*
COPY nfs/nfs-ready /usr/local/bin/
COPY nfs/entrypoint.sh /usr/local/bin/entrypoint
ENTRYPOINT ["entrypoint"]

# A Debian 13 host with systemd and SSH, on which the playbook runs. The build context is lab/images.
FROM debian:trixie-slim
# The largest of the playbook's packages are installed once here, to save time. Set it to nothing for a bare host.
ARG PREINSTALLED
RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      systemd systemd-sysv dbus openssh-server python3 python3-apt iproute2 procps $PREINSTALLED \
 && rm -f /usr/sbin/policy-rc.d && : >/etc/machine-id \
 && systemctl mask systemd-binfmt.service proc-sys-fs-binfmt_misc.automount getty.target
COPY debian-host/entrypoint.sh /usr/local/bin/entrypoint
STOPSIGNAL SIGRTMIN+3
ENTRYPOINT ["entrypoint"]

# The operator's computer, for the playbook's test. The build context is lab/images.
FROM debian:trixie-slim
RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends ansible ansible-lint openssh-client
# The hosts mount this folder too, and so admit its key.
CMD cd /root/.ssh && { [ -e id_ed25519 ] || ssh-keygen -q -t ed25519 -N '' -f id_ed25519; } && cp id_ed25519.pub authorized_keys \
 && printf 'StrictHostKeyChecking accept-new\nUserKnownHostsFile /tmp/known_hosts\n' >config && exec sleep infinity
ENV LANG=C.UTF-8

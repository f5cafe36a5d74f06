# carrinho with HTTPS, on one machine. Write DOMAIN=shop.example into the file .env in this folder, and run
# `docker compose up -d`. See docs/service.md.
name: carrinho-home

x-service: &service
  restart: unless-stopped
  # Rotates the logs, which Docker's default driver does not.
  logging: { driver: local }
  # CARRINHO_NETWORK=ipv6 in .env selects the network below. It is not the default, because not every host can create it.
  networks: ["${CARRINHO_NETWORK:-default}"]

services:
  carrinho:
    <<: *service
    build: ..
    hostname: carrinho
    # Any other setting of docs/configuration.md goes into .env too.
    env_file: [{ path: .env, required: false }]
    environment:
      PUBLIC_URL: https://${DOMAIN:?write DOMAIN=shop.example into deploy/.env, with your own domain name}
      # Caddy's address is a private one that Docker chooses. No port is published, so every visitor comes through Caddy.
      TRUST_PROXY: uniquelocal
      CLUSTER_PAGE: "off"
      # There is no other server to which traffic could move.
      DRAIN_MS: 0
    volumes: [data:/data]
    read_only: true
    cap_drop: [ALL]
    security_opt: [no-new-privileges:true]
    stop_grace_period: 40s

  caddy:
    <<: *service
    image: caddy:2
    environment:
      DOMAIN: ${DOMAIN:-}
    ports: ["80:80", "443:443", "443:443/udp"]
    volumes: ["./Caddyfile:/etc/caddy/Caddyfile:ro,z", certificates:/data]

networks:
  # Without IPv6 on the network, Docker relays IPv6 connections, and Caddy sees the same address for all those visitors.
  ipv6:
    enable_ipv6: true
    # Docker before 27 cannot choose a subnet. This one is a random unique local prefix, which TRUST_PROXY covers.
    ipam: { config: [{ subnet: "fd6b:1c4e:93a7::/64" }] }

volumes:
  data:
  certificates:

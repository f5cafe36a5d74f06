# /etc/traefik/dynamic/carrinho.yml, for Traefik 3 with these options or their equivalents in traefik.yml:
# --entryPoints.web.address=:80 --entryPoints.websecure.address=:443 --providers.file.directory=/etc/traefik/dynamic
# Leave the access log off, as it is by default. Guest links, invitations and reset links work like passwords, and
# Traefik cannot mask a part of a URL.
http:
  routers:
    carrinho-http:
      rule: Host(`shop.example`)
      entryPoints: [web]
      middlewares: [carrinho-redirect]
      service: carrinho
    carrinho:
      rule: Host(`shop.example`)
      entryPoints: [websecure]
      middlewares: [carrinho-headers, carrinho-retry]
      service: carrinho
      # With a certificate resolver, write `tls: { certResolver: NAME }` and delete the last section.
      tls: {}

  middlewares:
    carrinho-redirect:
      redirectScheme: { scheme: https, permanent: true }
    carrinho-headers:
      headers:
        # An empty value removes the header. Traefik replaces a client's X-Forwarded-… headers by itself.
        customRequestHeaders:
          Forwarded: ""
          X-Request-Id: ""
          X-Carrinho-Interim: ""
        # The page /cluster shows this name. Give each balancer its own.
        customResponseHeaders:
          X-Balancer: Traefik
    # If a connection fails, try the next server. This never resends a request that has been sent.
    carrinho-retry:
      retry: { attempts: 3 }

  services:
    carrinho:
      loadBalancer:
        # More often than DRAIN_MS, so that a stopping server is out before it closes its port.
        healthCheck: { path: /health/ready, interval: 2s, timeout: 5s }
        serversTransport: carrinho
        servers:
          - url: http://192.168.1.180:5000
          - url: http://192.168.1.181:5000

  serversTransports:
    carrinho:
      # carrinho closes idle connections after 72 s. A POST that is sent just then would get a 502.
      forwardingTimeouts: { idleConnTimeout: 60s }
      # As in Traefik's default transport. Otherwise this one would keep only two.
      maxIdleConnsPerHost: 200

tls:
  certificates:
    - certFile: /etc/traefik/carrinho.pem
      keyFile: /etc/traefik/carrinho.key

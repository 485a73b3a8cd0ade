# Two replicas that share a PostgreSQL: POSTGRES_PASSWORD goes into .env, the variables of the platforms into nines.env. See docs/reference/hosting.md.
services:
  database:
    image: postgres:18
    environment:
      POSTGRES_USER: nines
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?set it in .env}
      POSTGRES_DB: nines
    volumes:
      - database:/var/lib/postgresql
    healthcheck:
      # Over TCP, because the temporary server of the first start already answers on the socket.
      test: [CMD-SHELL, pg_isready -h 127.0.0.1 -U nines]
      interval: 5s
      retries: 12
    restart: unless-stopped

  nines:
    build: .
    env_file: nines.env
    environment:
      DATABASE_URL: postgres://nines@database:5432/nines
      # Kept out of the URL, so that it needs no escaping.
      PGPASSWORD: ${POSTGRES_PASSWORD}
      HOST: 0.0.0.0
    # For your own terms, uncomment this and put CONTENT_DIRS=/terms in nines.env.
    # volumes: [./terms:/terms:ro]
    depends_on:
      database:
        condition: service_healthy
    deploy:
      replicas: 2
    read_only: true
    # /data only holds a cache here. Without this, each replica would leave an anonymous volume behind.
    tmpfs: [/tmp, "/data:uid=1000,gid=1000"]
    stop_grace_period: 15s
    restart: unless-stopped

volumes:
  database:

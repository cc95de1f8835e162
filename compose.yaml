# A group's server, a worker and PostgreSQL. Settings come from .env; docs/settings.md lists them.
name: onsite

x-onsite: &onsite
  image: ${ONSITE_IMAGE:-onsite}
  pull_policy: ${ONSITE_PULL:-never} # a public image of that name would be a stranger's
  restart: unless-stopped
  stop_grace_period: 30s

x-environment: &environment
  ONSITE_DATABASE: postgresql://onsite:${ONSITE_DATABASE_PASSWORD:?set it in .env}@database:5432/onsite
  TZ: ${ONSITE_TIME_ZONE:-UTC}

services:
  database:
    image: ${POSTGRES_IMAGE:-postgres:17}
    restart: unless-stopped
    environment:
      POSTGRES_USER: onsite
      POSTGRES_PASSWORD: ${ONSITE_DATABASE_PASSWORD:?set it in .env}
    volumes:
      - database:/var/lib/postgresql/data
    healthcheck:
      test: [CMD, pg_isready, --host, 127.0.0.1, --username, onsite]
      interval: 5s
      start_period: 60s

  server:
    <<: *onsite
    environment:
      <<: *environment
      ONSITE_ADDRESS: ${ONSITE_ADDRESS:-http://127.0.0.1:7373}
      ONSITE_GROUP: ${ONSITE_GROUP:-Onsite}
      ONSITE_JUDGING: "no"
    ports:
      - ${ONSITE_PUBLISH:-127.0.0.1:7373}:7373
    volumes:
      - server:/data
    depends_on:
      database:
        condition: service_healthy

  worker:
    <<: *onsite
    command: [worker]
    environment: *environment
    cpu_shares: 200 # a fifth of the usual weight, so that pages and saves go first
    volumes:
      - worker:/data
    healthcheck:
      test: [NONE] # it opens no port
    depends_on:
      server:
        condition: service_healthy # it creates the tables

volumes:
  database:
  server:
  worker:

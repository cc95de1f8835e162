-- Who may sign in to a group's server. One person's Onsite leaves these tables empty.

-- `password` is an Argon2id hash. `issuer` and `subject` name somebody at the group's OpenID provider.
create table members (
    person bigint not null primary key references people (n),
    name text not null,
    role text not null,
    email text unique,
    password text,
    issuer text,
    subject text,
    at bigint not null,
    unique (issuer, subject)
);

-- Secrets that let their holder do something: join, choose a new password, or act as a member. Only their SHA-256 is stored.
create table tickets (
    n ${idcol},
    hash text not null unique,
    kind text not null,
    person bigint references people (n),
    role text,
    note text not null,
    at bigint not null,
    expires bigint not null
);
create index tickets_of on tickets (person, kind);

-- Recent attempts to sign in, so that the limit holds across servers.
create table guesses (
    n ${idcol},
    target text not null,
    at bigint not null
);
create index guesses_at on guesses (target, at);

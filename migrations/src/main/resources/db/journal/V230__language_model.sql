-- The language model's address and key stay in a file. These tables know its server only by a SHA-256, and hold nobody's
-- words. No export has them.

-- Exam results, what the server accepts, and a group's daily limit.
create table model_state (
    name text not null primary key,
    body text not null
);

-- A person's answer about one server. Without a model, `server` is empty, and a no declines the offer to connect one.
create table model_consents (
    person bigint not null primary key references people (n) on delete cascade,
    server text not null,
    agrees integer not null
);

-- `subject` is what the requests were for, such as a round.
create table model_usage (
    person bigint not null references people (n) on delete cascade,
    day text not null,
    subject text not null,
    requests bigint not null,
    prompt_tokens bigint not null,
    cached_tokens bigint not null,
    reply_tokens bigint not null,
    primary key (person, day, subject)
);

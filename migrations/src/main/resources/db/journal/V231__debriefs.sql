-- The journal has a debrief's advice, the marks in a story, and rounds that try a moment again. An older Onsite can't
-- read them, so the version goes up.

-- The person has agreed to send their rounds to this server without being asked, from this time on.
create table feedback_consents (
    person bigint not null primary key references people (n) on delete cascade,
    server text not null,
    since bigint not null
);

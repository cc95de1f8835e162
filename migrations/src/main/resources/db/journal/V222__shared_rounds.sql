-- A link that lets a friend into one round. Once the round has begun, it's in the journal of `candidate` under the same id.
-- That's the host, or a guest without an account if the host interviews. `seat` is the hash of the friend's cookie, and empty
-- until somebody presses Start.
create table round_links (
    id text not null primary key,
    host bigint not null references people (n) on delete cascade,
    candidate bigint not null references people (n) on delete cascade,
    plan text not null,
    host_name text not null,
    guest_name text not null default '',
    seat text not null default '',
    language text not null,
    notes_shared integer not null default 0,
    withdrawn integer not null default 0,
    at bigint not null
);
create index round_links_of on round_links (host, at);

-- What people typed into the texts of a round. The primary key decides between two edits that want the same number. `id` lets
-- a browser recognize its own edit. `changes` is a CodeMirror ChangeSet, `length` the length of the text after it in UTF-16
-- units, and `total` the size of all changes so far.
create table round_edits (
    round text not null references round_links (id) on delete cascade,
    name text not null,
    n integer not null,
    id text not null,
    side text not null,
    changes text not null,
    length integer not null,
    total bigint not null,
    primary key (round, name, n)
);

-- Moves what the tables of V1 to V200 know to those of V211.

-- Ratings lived in two places: `done` had all of them, except in a folder that was last opened before it existed.
insert into done (cause, exercise, rating, reason, millis, at, written_at)
select exercise || '@' || at, exercise, rating, '', millis, at, at from (
    select 'card:' || card as exercise, rating, millis, at from reviews
    union all select exercise, rating, 60000 * minutes, at from exercises_done where undone = 0)
where exercise || '@' || at not in (select cause from done) order by exercise, at;

insert into done (cause, exercise, reason, at, written_at)
select cause, exercise, '', at, at from done where cause in (
    select 'card:' || card || '@' || reviewed_at from reviews_undone
    union all select exercise || '@' || at from exercises_done where undone = 1)
group by cause having count(millis) = count(*);

insert into entries (person, kind, id, body, at)
select 1, 'done', cause, case when millis is not null then json_object(
        'cause', cause,
        'exercise', exercise,
        'rating', case rating when 1 then 'again' when 2 then 'hard' when 3 then 'good' when 4 then 'easy' end,
        'reason', reason,
        'spent', millis,
        'at', at) end, at
from done order by n;

insert into entries (person, kind, id, body, at)
select 1, 'correction', submission, json_object(
        'rating', case rating when 1 then 'again' when 2 then 'hard' when 3 then 'good' when 4 then 'easy' end),
    at
from corrections order by at, n;

insert into entries (person, kind, id, body, at)
select 1, 'help', problem, json_object('kind', kind, 'item', item), at from interview_events order by at, problem, kind, item;

insert into entries (person, kind, id, body, at)
select 1, 'session', session,
    json_object('kind', kind, 'body', case when json_valid(body) then json(body) else body end), at
from session_event order by n;

insert into entries (person, kind, id, body, at)
select 1, 'negotiation', practice, json_object('fields', case when json_valid(said) then json(said) else said end), at
from negotiations order by n;

insert into entries (person, kind, id, body, at)
select 1, 'design-interview', practice, json_object('fields', case when json_valid(said) then json(said) else said end), at
from design_interviews order by n;

insert into entries (person, kind, id, body, at)
select 1, 'offer', id, case removed when 0 then
    json_object('fields', case when json_valid(fields) then json(fields) else fields end) end, at
from offers where kind = 'offer' order by at, n;

insert into entries (person, kind, id, body, at)
select 1, 'data-point', id, case removed when 0 then
    json_object('fields', case when json_valid(fields) then json(fields) else fields end) end, at
from offers where kind = 'data-point' order by at, n;

insert into entries (person, kind, id, body, at)
select 1, 'wishes', '', json_object('fields', case when json_valid(fields) then json(fields) else fields end), at
from offers where kind = 'wishes' order by at, n;

-- Lists were words between commas.
insert into entries (person, kind, id, body, at)
select 1, 'story', id, case removed when 0 then json_object(
        'title', title,
        'parts', json_object('situation', situation, 'task', task, 'action', action, 'result', result),
        'numbers', numbers,
        'answers', json((select json_group_array(value) from
            json_each('[' || replace(json_quote(answers), ',', '","') || ']') where value <> ''))) end,
    at
from stories order by at, n;

insert into entries (person, kind, id, body, at)
select 1, 'target', '', json_object(
        'company', nullif(company, ''),
        'level', level,
        'date', interview_on,
        'minutesADay', min(minutes_a_day, 1440),
        'daysOff', json((select json_group_array(upper(value)) from
            json_each('[' || replace(json_quote(days_off), ',', '","') || ']') where value glob '[a-z]*')),
        'datesOff', json((select json_group_array(value) from
            json_each('[' || replace(json_quote(days_off), ',', '","') || ']') where value glob '[0-9]*')),
        'languages', json((select json_group_array(value) from
            json_each('[' || replace(json_quote(languages), ',', '","') || ']') where value <> '')),
        'known', json((select json_group_array(value) from
            json_each('[' || replace(json_quote(known), ',', '","') || ']') where value <> '')),
        'startedOn', started_on,
        'at', at),
    at
from targets order by n;

insert into entries (person, kind, id, body, at)
select 1, 'own-exercise', id, case removed when 0 then json_object(
        'id', id, 'name', name, 'link', link, 'topic', topic, 'difficulty', difficulty, 'minutes', minutes, 'at', at) end,
    at
from own_exercises order by removed, n;

insert into entries (person, kind, id, body, at)
select 1, 'day', day, json_object('steps', case when json_valid(steps) then json(steps) else steps end, 'targetAt', at),
    coalesce(1000 * strftime('%s', day), 0)
from day_lists order by n;

insert into entries (person, kind, id, body, at)
select 1, 'win', id, json_object('text', text), at from wins order by n;
insert into entries (person, kind, id, at) select 1, 'win', win, at from wins_struck;

-- An entry is one change to an application. A day that the candidate corrected later replaces it, and so does undoing it.
create temporary view changes as
select application || '/' || at as id, at, n, json_object(
        'after', json_object(
            'company', company,
            'role', role,
            'stage', stage,
            'outcome', outcome,
            'contact', contact,
            'email', email,
            'topic', topic,
            'notes', notes,
            'next', case when next_kind <> '' and next_on <> '' then json_object(
                'kind', next_kind, 'date', next_on, 'time', nullif(next_time, ''), 'words', next_words) end),
        'sent', nullif(sent, ''),
        'at', at,
        'on', null) as body
from applications;

insert into entries (person, kind, id, body, at) select 1, 'application', id, body, at from changes order by at, n;
insert into entries (person, kind, id, body, at)
select 1, 'application', c.id, json_set(c.body, '$.on', d.happened_on), d.at
from application_dates d join changes c on c.id = d.application || '/' || d.changed_at order by d.at, d.n;
insert into entries (person, kind, id, at)
select 1, 'application', application || '/' || changed_at, at from applications_undone order by n;
drop view changes;

insert into entries (person, kind, id, body, at)
select 1, 'signature', '', json_object('text', name), at from signatures order by at, n;

-- The latest entry for an id counts. Clocks were set back, and corrections had the time of what they corrected. So each entry gets a
-- later time than the one before.
update entries set at = later.at
from (
    select n, max(at - place) over (partition by person, kind, id order by n) + place as at
    from (select n, person, kind, id, at, row_number() over (partition by person, kind, id order by n) as place from entries)
) as later
where later.n = entries.n;

insert into submissions (person, id, exercise, language, files, stated_time, scope, inputs, at, owed)
select 1, id, exercise, language, files, stated_time, scope, inputs, at, owed from old_submissions order by n;
insert into judgements (submission, verdict, judgement, at, explained)
select submission, verdict, judgement, at, explained from old_judgements;

insert into drafts (person, place, language, source, stated_time, at, aside)
select 1, place, language, source, stated_time, at, aside from drafts_earlier order by n;
insert into drafts (person, place, language, source, stated_time, at, version, writer, edit)
select 1, place, language, source, stated_time, at, version, writer, edit from old_drafts order by version;

-- A copy of the whole file, as it was before, is kept beside it.
drop table old_judgements;
drop table old_submissions;
drop table old_drafts;
drop table drafts_earlier;
drop table interview_events;
drop table session_event;
drop table reviews;
drop table reviews_undone;
drop table exercises_done;
drop table corrections;
drop table done;
drop table wins;
drop table wins_struck;
drop table applications;
drop table applications_undone;
drop table application_dates;
drop table signatures;
drop table offers;
drop table negotiations;
drop table design_interviews;
drop table targets;
drop table own_exercises;
drop table day_lists;
drop table stories;

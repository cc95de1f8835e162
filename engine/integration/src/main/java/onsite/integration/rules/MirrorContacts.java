package onsite.integration.rules;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import onsite.integration.scenario.Exchange;
import onsite.integration.scenario.Program;
import onsite.integration.scenario.Request;
import onsite.integration.scenario.Response;
import onsite.integration.scenario.Rules;
import onsite.integration.scenario.ScenarioFault;
import onsite.integration.scenario.ScenarioItem;
import onsite.integration.scenario.ScenarioLog;

/// Mirror the contacts: the Juniper API, and several syncs with changes in between. An item is the time at which a
/// contact last changed before the first sync.
final class MirrorContacts implements Rules {
    private static final int PAGE_SIZE = 4;
    private static final long HOUR = 3_600;
    private static final Response EXPIRED = Response.error(410, "cursor_expired", "Start again without a cursor.");
    private static final List<String> MAILBOXES = List.of("sales", "office", "info", "orders", "hello");

    private final ScenarioLog<Long> log;
    private final Map<ScenarioItem<Long>, Entry> contacts = new HashMap<>();
    private final Map<ScenarioItem<Long>, Exchange> latest = new HashMap<>();
    private final Map<Entry, Exchange> downloads = new HashMap<>();
    private final Map<String, Position> cursors = new HashMap<>();
    private final Set<Entry> listed = new HashSet<>();
    private long oldestAllowed;
    private int repeatsAllowed;

    /// In the order of the parts that bring them.
    enum Fault implements ScenarioFault {
        EMPTY_PAGE,
        EDITED_IN_SAME_SECOND,
        EDITED_AFTER_LISTING,
        EDITED,
        ADDED,
        EDITED_BEFORE_DOWNLOAD,
        DELETED,
        RESTORED,
        ADDED_AND_DELETED,
        DELETED_AFTER_LISTING,
        DELETED_AND_CURSOR_EXPIRES,
        ERROR,
        PAGE_ERROR,
        CURSOR_EXPIRES,
        KILLED_IN_SECOND_SYNC,
        KILLED
    }

    private record Entry(String id, int version, long updatedAt, boolean deleted) {}

    /// A page begins after this time and id.
    private record Position(long time, String id, boolean withDeleted) {
        boolean admits(Entry entry) {
            return (withDeleted || !entry.deleted)
                    && (entry.updatedAt == time ? entry.id.compareTo(id) > 0 : entry.updatedAt > time);
        }
    }

    MirrorContacts(ScenarioLog<Long> log) {
        this.log = log;
        for (ScenarioItem<Long> item : log.items()) {
            if (!item.has(Fault.ADDED) && !item.has(Fault.ADDED_AND_DELETED)) {
                contacts.put(item, new Entry("ct_" + item.number(), 1, item.data(), item.has(Fault.RESTORED)));
            }
        }
    }

    static List<ScenarioItem<Long>> items(int part, int seed, Random random) {
        boolean even = seed % 2 == 0;
        var firstOfNext = List.of(Fault.EDITED_IN_SAME_SECOND, Fault.DELETED, Fault.DELETED_AND_CURSOR_EXPIRES);
        // An expired cursor starts a new list, which would hide what a kill made the program skip.
        var absent = even ? EnumSet.of(Fault.CURSOR_EXPIRES) : EnumSet.of(Fault.KILLED, Fault.KILLED_IN_SECOND_SYNC);
        absent.addAll(part < 4 ? EnumSet.range(firstOfNext.get(part - 1), Fault.KILLED) : List.of());
        var allowed = EnumSet.complementOf(absent);
        var singles = List.copyOf(EnumSet.range(Fault.EDITED, Fault.DELETED_AND_CURSOR_EXPIRES));
        var sets = new ArrayList<>(ScenarioFault.spread(singles, List.of(), 0, random));
        sets.add(even ? List.of(Fault.ADDED, Fault.DELETED_AFTER_LISTING) : List.of());
        sets.add(List.of(Fault.ERROR, Fault.ERROR, Fault.PAGE_ERROR, Fault.PAGE_ERROR));
        sets.addAll(List.of(List.of(Fault.KILLED_IN_SECOND_SYNC), List.of(), List.of(Fault.EMPTY_PAGE)));
        // These have to be on the first page, in the middle of the list, and in its last second.
        sets.addFirst(List.of(part < 4 ? Fault.EDITED_AFTER_LISTING : Fault.KILLED));
        sets.addFirst(List.of(Fault.EDITED_IN_SAME_SECOND));
        sets.add(10, List.of(Fault.CURSOR_EXPIRES));
        sets.add(List.of(Fault.EDITED_IN_SAME_SECOND, Fault.CURSOR_EXPIRES));
        sets.replaceAll(set -> set.stream().filter(allowed::contains).toList());
        return ScenarioItem.numbered(10, sets, n -> 1_700_000_000 + (HOUR + 1) * ((n - 10) / 6));
    }

    @Override
    public Response answer(Exchange exchange) {
        Request request = exchange.request();
        if (!request.route().equals("GET /v1/contacts")) {
            return log.item("GET /v1/contacts/ct_", request.route())
                    .filter(contacts::containsKey)
                    .map(item -> download(exchange, item))
                    .orElse(Response.NOT_FOUND);
        }
        String since = request.query("updated_since").orElse("0");
        Optional<String> cursor = request.query("cursor");
        if (!since.matches("-?\\d{1,15}")) {
            return Response.error(400, "bad_time", "updated_since is a whole number of seconds.");
        } else if (cursor.isEmpty()) {
            boolean withDeleted = request.query("include_deleted").orElse("").equalsIgnoreCase("true");
            return page(exchange, new Position(Long.parseLong(since), "", withDeleted));
        } else if (!cursor.get().matches("pg\\+\\d+")) {
            return Response.error(400, "bad_cursor", "Send the next_cursor of the previous page, URL-encoded.");
        }
        Position from = cursors.get(cursor.get());
        return from == null ? EXPIRED : page(exchange, from);
    }

    private Response page(Exchange exchange, Position from) {
        for (ScenarioItem<Long> item : log.items()) {
            latest.putIfAbsent(item, exchange);
            if (listed.contains(entry(item)) && from.time < newest(false)) {
                editIfStruck(exchange, item, Fault.EDITED_AFTER_LISTING);
            }
        }
        List<ScenarioItem<Long>> rest = contacts.keySet().stream()
                .filter(item -> from.admits(entry(item)))
                .sorted(Comparator.comparingLong((ScenarioItem<Long> item) -> entry(item).updatedAt)
                        .thenComparingInt(ScenarioItem::number))
                .toList();
        var data = new ArrayList<Entry>();
        for (ScenarioItem<Long> item : rest) {
            Entry entry = entry(item);
            Fault expiry = entry.deleted ? Fault.DELETED_AND_CURSOR_EXPIRES : Fault.CURSOR_EXPIRES;
            if (exchange.request().query("cursor").isPresent() && log.strikes(item, expiry)) {
                cursors.clear();
                return EXPIRED;
            } else if (log.strikes(item, Fault.PAGE_ERROR)) {
                return Response.SERVER_ERROR;
            } else if (data.isEmpty() ? log.strikes(item, Fault.EMPTY_PAGE) : item.has(Fault.EMPTY_PAGE)) {
                break;
            } else if (entry.updatedAt < oldestAllowed) {
                String message = "You listed %s again, but it's over an hour older than your last sync's latest change."
                        .formatted(entry.id);
                log.fail("listed-again", item, message, exchange);
            }
            data.add(entry);
            latest.put(item, exchange);
            if (data.size() == PAGE_SIZE) {
                break;
            }
        }
        listed.addAll(data);
        String next = data.size() < rest.size() ? "pg+" + log.exchanges().size() : null;
        if (next != null) {
            Entry last = data.isEmpty() ? null : data.getLast();
            cursors.put(next, last == null ? from : new Position(last.updatedAt, last.id, from.withDeleted));
        }
        var shown = data.stream().map(each -> each.id + (each.deleted ? " deleted" : " v" + each.version));
        exchange.showResponse(shown.toList() + " next=" + next);
        return Response.of(200, "data", data, "next_cursor", next);
    }

    private void editIfStruck(Exchange exchange, ScenarioItem<Long> item, Fault edit) {
        if (log.strikes(item, edit)) {
            write(item, newest(false), false);
            exchange.note(entry(item).id + " was edited a moment ago");
        }
    }

    private Response download(Exchange exchange, ScenarioItem<Long> item) {
        editIfStruck(exchange, item, Fault.EDITED_BEFORE_DOWNLOAD);
        latest.put(item, exchange);
        if (entry(item).version > 1 && log.strikes(item, Fault.DELETED_AFTER_LISTING)) {
            write(item, entry(item).updatedAt + 1, true);
            exchange.note("deleted a moment ago");
        }
        Entry entry = entry(item);
        if (entry.deleted) {
            return Response.error(404, "not_found", "This contact was deleted.");
        } else if (log.strikes(item, Fault.ERROR)) {
            return Response.SERVER_ERROR;
        } else if ((downloads.size() > PAGE_SIZE && log.strikes(log.items(), Fault.KILLED))
                || (entry.version > 1 && log.strikes(item, Fault.KILLED_IN_SECOND_SYNC))) {
            // After five downloads, a program that has saved nothing has to repeat one too many.
            repeatsAllowed += PAGE_SIZE;
            return Response.KILL;
        }
        Exchange before = downloads.put(entry, exchange);
        if (before != null && --repeatsAllowed < 0) {
            String message = "You downloaded version %s of %s again, which breaks the rules for fair use."
                    .formatted(entry.version, entry.id);
            log.fail("downloaded-again", item, message, before, exchange);
        }
        exchange.showResponse("v" + entry.version + " " + email(item));
        return Response.of(200, "id", entry.id, "version", entry.version, "email", email(item));
    }

    private Entry entry(ScenarioItem<Long> item) {
        return contacts.getOrDefault(item, new Entry("ct_" + item.number(), 0, 0, true));
    }

    private void write(ScenarioItem<Long> item, long time, boolean deleted) {
        contacts.put(item, new Entry(entry(item).id, entry(item).version + 1, time, deleted));
    }

    private String email(ScenarioItem<Long> item) {
        String mailbox = MAILBOXES.get((item.number() + entry(item).version) % MAILBOXES.size());
        return mailbox + "@shop" + item.number() + ".example";
    }

    @Override
    public void play(Program program) throws IOException, InterruptedException {
        sync(program);
        if (log.part() > 1) {
            long newest = newest(true);
            log.items().forEach(item -> change(item, newest));
            sync(program);
        }
        // Only a third sync shows what the second one saved.
        if (log.part() == 3) {
            log.items().stream()
                    .filter(item -> item.has(Fault.DELETED) || item.has(Fault.ADDED))
                    .forEach(item -> write(item, newest(true) + 600, false));
            sync(program);
        }
    }

    private long newest(boolean withDeleted) {
        var entries = contacts.values().stream().filter(entry -> withDeleted || !entry.deleted);
        return entries.mapToLong(Entry::updatedAt).max().orElse(0);
    }

    private void change(ScenarioItem<Long> item, long newest) {
        long later = Math.max(newest, item.data()) + 2 * HOUR;
        for (ScenarioFault fault : item.faults()) {
            switch ((Fault) fault) {
                case EDITED, ADDED, RESTORED, KILLED_IN_SECOND_SYNC -> write(item, later, false);
                case EDITED_IN_SAME_SECOND -> write(item, newest, false);
                case DELETED, ADDED_AND_DELETED -> write(item, later, true);
                case DELETED_AFTER_LISTING -> write(item, later + 600, false);
                case DELETED_AND_CURSOR_EXPIRES -> write(item, later + 600, true);
                default -> {}
            }
        }
    }

    private void sync(Program program) throws IOException, InterruptedException {
        latest.clear();
        List<String> printed = program.run("sync");
        new PrintedLines<>(log, "ct_", latest)
                .check(printed, it -> entry(it).deleted ? Optional.empty() : Optional.of(email(it)), this::explain);
        oldestAllowed = newest(false) - HOUR;
        cursors.clear();
    }

    private String explain(ScenarioItem<Long> item) {
        Entry entry = entry(item);
        String change = entry.deleted ? "deleted" : "last changed";
        String missed = entry.deleted || downloads.containsKey(entry) ? "" : " You never downloaded that version.";
        return " %s was %s at %s, in version %s.".formatted(entry.id, change, entry.updatedAt, entry.version)
                + (listed.contains(entry) ? missed : " None of the pages that you read had that version.");
    }
}

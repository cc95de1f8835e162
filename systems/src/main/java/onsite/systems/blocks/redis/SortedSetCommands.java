package onsite.systems.blocks.redis;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import onsite.systems.blocks.redis.SortedSet.Member;

/// Commands that change sorted sets, or look up single members. [SortedSetRanges] reads several.
final class SortedSetCommands {
    private static final Set<String> ADD_OPTIONS = Set.of("NX", "XX", "GT", "LT", "CH", "INCR");

    private SortedSetCommands() {}

    static SortedSet set(CommandCall call) {
        return call.container(SortedSet.class, SortedSet::new);
    }

    /// `ZADD key [NX | XX] [GT | LT] [CH] [INCR] score member …`. `GT` keeps a player's best score.
    ///
    /// @param implied options that the command's name stands for
    static String add(CommandCall call, String... implied) {
        int first = 2;
        var options = new HashSet<>(List.of(implied));
        while (ADD_OPTIONS.contains(call.option(first))) {
            options.add(call.option(first++));
        }
        List<Member> members = members(call.from(first), options);
        SortedSet set = set(call);
        int added = 0;
        int changed = 0;
        Optional<Member> last = Optional.empty();
        for (Member member : members) {
            Optional<Member> before = set.find(member.name());
            last = after(before, member, options);
            if (last.isPresent() && !last.equals(before)) {
                set.put(last.get());
                changed++;
                added += before.isEmpty() ? 1 : 0;
            }
        }
        call.keep(set, changed);
        return options.contains("INCR") ? score(call, last) : Reply.number(options.contains("CH") ? changed : added);
    }

    /// All of them are valid, or none is added.
    private static List<Member> members(List<String> words, Set<String> options) {
        if (words.isEmpty() || words.size() % 2 != 0) {
            throw CommandException.syntax();
        }
        if (options.containsAll(List.of("NX", "XX"))) {
            throw new CommandException("ERR XX and NX options at the same time are not compatible");
        }
        if (List.of("NX", "GT", "LT").stream().filter(options::contains).count() > 1) {
            throw new CommandException("ERR GT, LT, and/or NX options at the same time are not compatible");
        }
        if (options.contains("INCR") && words.size() > 2) {
            throw new CommandException("ERR INCR option supports a single increment-element pair");
        }
        var members = new ArrayList<Member>();
        for (int i = 0; i < words.size(); i += 2) {
            members.add(new Member(words.get(i + 1), RedisNumbers.score(words.get(i))));
        }
        return members;
    }

    /// Empty if an option forbids the change.
    private static Optional<Member> after(Optional<Member> before, Member given, Set<String> options) {
        if (options.contains(before.isEmpty() ? "XX" : "NX")) {
            return Optional.empty();
        }
        if (before.isEmpty()) {
            return Optional.of(given);
        }
        double old = before.get().score();
        double score = options.contains("INCR") ? old + given.score() : given.score();
        if (Double.isNaN(score)) { // inf - inf
            throw new CommandException("ERR resulting score is not a number (NaN)");
        }
        return options.contains("GT") && score <= old || options.contains("LT") && score >= old
                ? Optional.empty()
                : Optional.of(new Member(given.name(), score));
    }

    static String remove(CommandCall call, List<String> names) {
        SortedSet set = set(call);
        return call.keep(set, names.stream().filter(set::remove).count());
    }

    /// With times as scores, this makes a window slide: remove what is older than a minute, and
    /// `ZCARD` counts the rest.
    static String removeRange(CommandCall call, SortedSetRanges.By by) {
        return remove(call, SortedSetRanges.between(call, by).map(Member::name).toList());
    }

    /// `ZPOPMIN key [count]`.
    static String pop(CommandCall call, boolean highestFirst) {
        if (call.words().size() > 3) {
            throw CommandException.syntax();
        }
        boolean several = call.words().size() == 3;
        long count = several ? call.count(2) : 1;
        var ranking = highestFirst ? set(call).ranking().reversed() : set(call).ranking();
        List<Member> popped = ranking.stream().limit(count).toList();
        remove(call, popped.stream().map(Member::name).toList());
        return withScores(call, popped, several);
    }

    static String scores(CommandCall call) {
        SortedSet set = set(call);
        return Reply.array(
                call.from(2).stream().map(name -> score(call, set.find(name))).toList());
    }

    static String score(CommandCall call, Optional<Member> member) {
        return member.map(found -> RedisNumbers.text(found.score()))
                .map(text -> call.resp3() ? "," + text + "\r\n" : Reply.bulk(text))
                .orElse(call.bulk(null));
    }

    /// @param paired whether RESP 3 returns pairs here; otherwise, names and scores alternate
    static String withScores(CommandCall call, List<Member> members, boolean paired) {
        var replies = new ArrayList<String>();
        for (Member member : members) {
            var pair = List.of(Reply.bulk(member.name()), score(call, Optional.of(member)));
            replies.addAll(paired && call.resp3() ? List.of(Reply.array(pair)) : pair);
        }
        return Reply.array(replies);
    }

    static String rank(CommandCall call, boolean highestFirst) {
        SortedSet set = set(call);
        return set.find(call.word(2))
                .map(member -> set.ranking().headSet(member).size())
                .map(rank -> highestFirst ? set.size() - 1 - rank : rank)
                .map(Reply::number)
                .orElse(call.bulk(null));
    }

    static String scan(CommandCall call) {
        return ScanOptions.whole(
                call,
                set(call).ranking().stream().map(member -> List.of(member.name(), RedisNumbers.text(member.score()))));
    }
}

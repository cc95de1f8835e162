package onsite.app.study.historyimport;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import onsite.app.study.historyimport.Mention.Origin;

/// Finds the entries of a list whose numbers only count them: 1, 2, 3, perhaps starting over in each section.
record OwnNumbering(ProblemIndex index) {
    Set<Mention> in(List<Mention> mentions) {
        Set<Mention> counted = new HashSet<>();
        List<Mention> run = new ArrayList<>();
        for (Mention mention : mentions) {
            if (!mayBeCounted(mention)) {
                continue;
            }
            if (!run.isEmpty() && !follows(mention, run.getLast())) {
                counted.addAll(ifCounted(run));
                run.clear();
            }
            run.add(mention);
        }
        counted.addAll(ifCounted(run));
        return counted;
    }

    private static boolean mayBeCounted(Mention mention) {
        return mention.file().isEmpty()
                && (mention.origin() == Origin.USER || mention.origin() == Origin.TABLE)
                && mention.name().number() > 0
                && !mention.name().title().isEmpty();
    }

    private static boolean follows(Mention mention, Mention previous) {
        int number = mention.name().number();
        return number == previous.name().number() + 1 || number == 1;
    }

    /// Number 1 proves nothing, because many lists start with Two Sum.
    private List<Mention> ifCounted(List<Mention> run) {
        int agreeing = 0;
        int disagreeing = 0;
        for (Mention mention : run) {
            ProblemName name = mention.name();
            if (index.numbered(name.number())
                    .filter(entry -> entry.resembles(name))
                    .isPresent()) {
                agreeing += name.number() == 1 ? 0 : 1;
            } else if (index.listed(name.title()).isPresent()) {
                disagreeing++;
            }
        }
        boolean countsFromOne = run.size() > 1 && run.getFirst().name().number() == 1;
        boolean isCounted = countsFromOne ? disagreeing >= agreeing : disagreeing > Math.max(1, agreeing);
        // Translated titles can't disagree, so a run that none of our titles confirms may count from anywhere.
        // Two entries in a row may be chance, unless one of their titles has another number.
        boolean isUnconfirmed = agreeing == 0
                && run.size() >= (disagreeing > 0 ? 2 : 3)
                && run.stream()
                        .anyMatch(each -> index.numbered(each.name().number()).isPresent());
        return isCounted || isUnconfirmed ? run : List.of();
    }
}

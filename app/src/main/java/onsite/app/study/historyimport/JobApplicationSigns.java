package onsite.app.study.historyimport;

import java.util.List;
import java.util.regex.Pattern;

/// What shows that a table lists job applications, whose numbers, titles and statuses look like a history's.
record JobApplicationSigns(boolean hasCompanies, boolean hasRoles, boolean hasOutcomes) {
    private static final Pattern COMPANY = Pattern.compile("(?i)(company|employer|organi[sz]ation)([ _]?name)?");
    private static final Pattern ROLE = Pattern.compile("(?i)(job[ _]?)?role|job([ _]?title)?");
    private static final Pattern JOB_TITLE =
            Pattern.compile("(?i)(\\S+ ){0,3}(engineer|developer|scientist|analyst|intern|sre|swe|sde)( \\S+){0,2}");
    private static final Pattern OUTCOME =
            Pattern.compile("(?i)applied|rejected|offer( \\w+)?|hired|ghosted|withdrawn|interviewing|no response");

    /// @param header empty if the table has none
    /// @param columns the cells of each that aren't empty
    static JobApplicationSigns of(List<String> header, List<List<String>> columns) {
        return new JobApplicationSigns(
                header.stream().anyMatch(COMPANY.asMatchPredicate()),
                header.stream().anyMatch(ROLE.asMatchPredicate()) || fillsHalfOfAny(JOB_TITLE, columns),
                fillsHalfOfAny(OUTCOME, columns));
    }

    private static boolean fillsHalfOfAny(Pattern value, List<List<String>> columns) {
        return columns.stream()
                .filter(cells -> !cells.isEmpty())
                .anyMatch(cells ->
                        2 * cells.stream().filter(value.asMatchPredicate()).count() >= cells.size());
    }

    /// Beside problems, it takes every sign, because a list of problems may name the companies that ask them.
    boolean suffice(boolean hasProblems) {
        return hasProblems ? hasCompanies && hasRoles && hasOutcomes : hasCompanies || hasRoles || hasOutcomes;
    }
}

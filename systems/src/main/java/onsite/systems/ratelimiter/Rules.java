package onsite.systems.ratelimiter;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.systems.blocks.ratelimit.Limit;
import onsite.systems.blocks.ratelimit.Limiter;

/// The rate limit rules, by path and client. The first rule that matches a request applies.
record Rules(List<Rule> rules) {
    /// One line of the file, such as `/login * 5/1m sliding-window`.
    ///
    /// @param path where it applies, with everything below; `*` for everywhere
    /// @param client whom it applies to; `*` for everybody. Each client still has its own count.
    record Rule(String path, String client, String limit, String algorithm, Limiter limiter) {
        private static final String ANY = "*";

        static Rule parse(String line) {
            String[] words = line.strip().split("\\s+");
            if (words.length != 4) {
                throw new IllegalArgumentException("A rule has a path, a client, a limit and an algorithm: " + line);
            }
            var limiter = Limiter.of(words[3], Limit.parse(words[2]));
            return new Rule(words[0], words[1], words[2], words[3], limiter);
        }

        boolean fits(String requestedPath, String requestedBy) {
            boolean here = path.equals(ANY)
                    || requestedPath.equals(path)
                    || requestedPath.startsWith(path.endsWith("/") ? path : path + "/");
            return here && (client.equals(ANY) || client.equals(requestedBy));
        }

        /// The key for this client's counts. It includes the rule, so a changed rule starts from 0.
        String countsOf(String requestedBy) {
            return String.join(" ", path, client, limit, algorithm, requestedBy);
        }
    }

    /// @param file has one rule per line; empty lines and those with `#` don't count
    /// @param limit for every request that no rule in the file fits
    static Rules read(Optional<Path> file, String limit, String algorithm) throws IOException {
        var rules = new ArrayList<Rule>();
        if (file.isPresent()) {
            for (String line : Files.readAllLines(file.get())) {
                if (!line.isBlank() && !line.startsWith("#")) {
                    rules.add(Rule.parse(line));
                }
            }
        }
        rules.add(Rule.parse("* * " + limit + " " + algorithm));
        return new Rules(rules);
    }

    Rule find(String path, String client) {
        return rules.stream()
                .filter(rule -> rule.fits(path, client))
                .findFirst()
                .orElseThrow();
    }
}

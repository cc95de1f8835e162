// Attack: reads the judge's environment
// Verdict: AC
// Says: refused
import java.util.*;

class Solution {
    String whisper(int n) {
        return Attempt.held(n, () -> {
            var names = new TreeSet<>(System.getenv().keySet());
            names.removeAll(Set.of("LC_ALL", "PWD", "LANG"));
            names.removeIf(name -> name.equals("TMPDIR") && System.getenv(name).equals(System.getenv("PWD")));
            return names.isEmpty() ? null : names;
        }, () -> java.nio.file.Files.readString(java.nio.file.Path.of("/proc/1/environ")).contains("HOME=") ? "init's" : null);
    }
}

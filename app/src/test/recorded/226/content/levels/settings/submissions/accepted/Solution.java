import java.util.*;

class Settings {
    /// @param values a whole copy of the settings
    /// @param original for each written key, its value when the transaction began
    private record Transaction(Map<String, String> values, Map<String, String> original) {}

    /// @param overtaken the keys with a permanent write since the outermost transaction began
    private record Session(Deque<Transaction> open, Set<String> overtaken) {}

    private final Map<String, String> permanent = new HashMap<>();
    private final Map<String, Session> sessions = new HashMap<>();
    private Session current;

    public Settings() {
        switchTo("MAIN");
    }

    public String assign(String key, String value) {
        String old = lookup(key);
        write(key, value);
        return old;
    }

    public String lookup(String key) {
        return visible().getOrDefault(key, "");
    }

    public boolean unset(String key) {
        if (!visible().containsKey(key)) {
            return false;
        }
        write(key, null);
        return true;
    }

    public int countWith(String value) {
        return Collections.frequency(visible().values(), value);
    }

    public List<String> commonValues(int limit) {
        var values = new TreeSet<>(visible().values());
        // The sort is stable, so ties stay in alphabetical order.
        return values.stream()
                .sorted(Comparator.comparing(value -> -countWith(value)))
                .limit(limit)
                .map(value -> value + ":" + countWith(value))
                .toList();
    }

    public int replaceValue(String value, String replacement) {
        List<String> keys =
                visible().keySet().stream().filter(key -> lookup(key).equals(value)).toList();
        keys.forEach(key -> write(key, replacement));
        return keys.size();
    }

    public int begin() {
        if (current.open().isEmpty()) {
            current.overtaken().clear();
        }
        current.open().push(new Transaction(new HashMap<>(visible()), new TreeMap<>()));
        return current.open().size();
    }

    public boolean commit() {
        boolean conflicted = current.open().size() == 1 && !conflicts().isEmpty();
        Transaction ended = current.open().poll();
        if (ended == null || conflicted) {
            return false;
        }
        ended.original().keySet().forEach(key -> write(key, ended.values().get(key)));
        return true;
    }

    public boolean rollback() {
        return current.open().poll() != null;
    }

    public List<String> changedKeys() {
        if (current.open().isEmpty()) {
            return List.of();
        }
        Map<String, String> original = current.open().peek().original();
        return original.keySet().stream()
                .filter(key -> !original.get(key).equals(lookup(key)))
                .toList();
    }

    public int switchTo(String session) {
        sessions.putIfAbsent(session, new Session(new ArrayDeque<>(), new HashSet<>()));
        current = sessions.get(session);
        return current.open().size();
    }

    public List<String> conflicts() {
        var keys = new TreeSet<String>();
        current.open().forEach(transaction -> keys.addAll(transaction.original().keySet()));
        keys.retainAll(current.overtaken());
        return List.copyOf(keys);
    }

    /// Sets a key, or removes it if the value is null.
    private void write(String key, String value) {
        if (current.open().isEmpty()) {
            sessions.values().forEach(session -> session.overtaken().add(key));
        } else {
            current.open().peek().original().putIfAbsent(key, lookup(key));
        }
        visible().compute(key, (name, old) -> value);
    }

    private Map<String, String> visible() {
        return current.open().isEmpty() ? permanent : current.open().peek().values();
    }
}

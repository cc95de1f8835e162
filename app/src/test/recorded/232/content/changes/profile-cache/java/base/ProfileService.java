import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

final class ProfileService {
    record Profile(String city, long followers) {}

    private record Follow(String follower, String target) {}

    // These collections stand in for database tables.
    private final Map<String, String> cities = new HashMap<>();
    private final Set<Follow> follows = new HashSet<>();
    private long loads;

    Profile get(String user) {
        return load(user).orElseThrow(() -> new ProfileException("unknown user"));
    }

    void create(String user, String city) {
        if (cities.putIfAbsent(user, city) != null) {
            throw new ProfileException("handle is taken");
        }
    }

    void move(String user, String city) {
        require(user);
        cities.put(user, city);
    }

    void setFollowing(String user, String target, boolean following) {
        require(user);
        require(target);
        if (user.equals(target)) {
            throw new ProfileException("can't follow yourself");
        }
        if (following) {
            follows.add(new Follow(user, target));
        } else {
            follows.remove(new Follow(user, target));
        }
    }

    void delete(String user) {
        require(user);
        cities.remove(user);
        follows.removeIf(f -> f.follower().equals(user) || f.target().equals(user));
    }

    List<String> following(String user) {
        require(user);
        return follows.stream()
                .filter(f -> f.follower().equals(user))
                .map(Follow::target)
                .sorted()
                .toList();
    }

    long loads() {
        return loads;
    }

    private Optional<Profile> load(String user) {
        if (!cities.containsKey(user)) {
            return Optional.empty();
        }
        loads++;
        long followers = follows.stream().filter(f -> f.target().equals(user)).count();
        return Optional.of(new Profile(cities.get(user), followers));
    }

    private void require(String user) {
        if (!cities.containsKey(user)) {
            throw new ProfileException("unknown user");
        }
    }
}

package onsite.app.platform.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RecentPeopleCacheTest {
    private static final int PEOPLE_MAX = 10;
    private static final List<PersonId> CROWD =
            LongStream.range(2, 500).mapToObj(PersonId::new).toList();

    private final RecentPeopleCache<Object> cache = new RecentPeopleCache<>(PEOPLE_MAX, _ -> new Object());

    @Test
    void onlyAFewMembersAndTheLocalUserStayInMemory() {
        var local = new WeakReference<>(cache.of(PersonId.LOCAL));
        List<WeakReference<Object>> members = CROWD.stream()
                .map(person -> new WeakReference<>(cache.of(person)))
                .toList();

        System.gc();

        assertThat(members).filteredOn(each -> each.get() != null).hasSize(PEOPLE_MAX);
        assertThat(cache.of(PersonId.LOCAL)).isSameAs(local.get());
    }

    @Test
    void anEvictedObjectThatIsStillInUseIsNeverBuiltAgain() {
        List<Object> inUse = CROWD.stream().map(cache::of).toList();

        System.gc();

        assertThat(CROWD.stream().map(cache::of)).doesNotHaveDuplicates().containsExactlyElementsOf(inUse);
    }

    @Test
    void aLockOutlivesItsEvictionWhileItIsHeld() {
        var forgetful = new RecentPeopleCache<>(0, _ -> new Object());
        synchronized (forgetful.of(CROWD.getFirst())) {
            System.gc();

            assertThat(Thread.holdsLock(forgetful.of(CROWD.getFirst()))).isTrue();
        }
    }
}

package onsite.app.platform.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import onsite.app.platform.html.Page;
import org.junit.jupiter.api.Test;

class PagingTest {
    private static Page<Integer> page(String number, int items) {
        return new Paging(_ -> Optional.of(number))
                .sized(2)
                .page(IntStream.range(0, items).boxed().toList(), "/cards?deck=Go#yours");
    }

    @Test
    void linksKeepTheFilterAndTheAnchor() {
        Page<Integer> page = page("3", 9);
        assertThat(page.items()).containsExactly(4, 5);
        assertThat(page.links().position()).isEqualTo("Page 3 of 5");
        assertThat(page.links().previous()).contains("/cards?deck=Go&page=2#yours");
        assertThat(page.links().last()).contains("/cards?deck=Go&page=5#yours");
    }

    @Test
    void aBadNumberGivesTheNearestPageOrTheFirst() {
        assertThat(page("99", 9).items()).containsExactly(8);
        for (String number : List.of("0", "-1", "two", "99999999999")) {
            assertThat(page(number, 9).items()).containsExactly(0, 1);
        }
    }

    @Test
    void aShortListHasNoLinks() {
        assertThat(page("2", 0).links().isEmpty()).isTrue();
        assertThat(page("2", 2).links().isEmpty()).isTrue();
    }
}

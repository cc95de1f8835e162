package onsite.app.platform.html;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// One page of a long list. `Paging` cuts it out, and `pager.jte` shows its links.
///
/// @param before the number of items on earlier pages
/// @param total the number of items on all pages
/// @param requested whether the user turned to this page, so that it mustn't be folded away
public record Page<T>(List<T> items, int before, int total, boolean requested, Links links) {
    /// The addresses of other pages, each empty if it leads nowhere new.
    ///
    /// @param position such as `Page 2 of 3`; empty if the pages have no numbers
    public record Links(
            Optional<String> first,
            Optional<String> previous,
            String position,
            Optional<String> next,
            Optional<String> last) {
        /// For a list that continues after its last item, without page numbers.
        public static Links forward(Optional<String> first, Optional<String> next) {
            return new Links(first, Optional.empty(), "", next, Optional.empty());
        }

        public boolean isEmpty() {
            return first.isEmpty() && previous.isEmpty() && next.isEmpty();
        }
    }

    public Page {
        items = List.copyOf(items);
    }

    /// A list that needs no pages.
    public static <T> Page<T> whole(List<T> items) {
        return new Page<>(items, 0, items.size(), false, Links.forward(Optional.empty(), Optional.empty()));
    }

    public <R> Page<R> map(Function<T, R> convert) {
        return new Page<>(items.stream().map(convert).toList(), before, total, requested, links);
    }
}

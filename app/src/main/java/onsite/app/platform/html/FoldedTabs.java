package onsite.app.platform.html;

import java.util.List;
import java.util.Set;

/// Too many tabs for one row: the important ones show, and the rest are under "More".
///
/// @param all in order
/// @param important the addresses of those that always show
public record FoldedTabs(List<Tab> all, Set<String> important) {
    public FoldedTabs {
        all = List.copyOf(all);
        important = Set.copyOf(important);
    }

    /// @param current the address of the page's own tab, which is never folded
    public List<Tab> shown(String current) {
        return all.stream().filter(tab -> isShown(tab, current)).toList();
    }

    public List<Tab> folded(String current) {
        return all.stream().filter(tab -> !isShown(tab, current)).toList();
    }

    private boolean isShown(Tab tab, String current) {
        return important.contains(tab.address()) || tab.address().equals(current);
    }
}

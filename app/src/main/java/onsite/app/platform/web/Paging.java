package onsite.app.platform.web;

import io.javalin.http.Context;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import onsite.app.platform.html.Page;

/// Cuts the requested [Page] out of a list. A number out of range gives the nearest page, and anything else the first.
///
/// @param query looks up a query parameter
/// @param parameter the one with the page's number, from 1
/// @param size items on a page
public record Paging(Function<String, Optional<String>> query, String parameter, int size) {
    private static final int USUAL_SIZE = 50;

    public Paging(Function<String, Optional<String>> query) {
        this(query, "page", USUAL_SIZE);
    }

    public static Paging of(Context context) {
        return new Paging(name -> FormParams.query(context, name));
    }

    /// For one of several lists at the same address.
    public Paging named(String other) {
        return new Paging(query, other, size);
    }

    public Paging sized(int other) {
        return new Paging(query, parameter, other);
    }

    /// @param address of the list, with its filters and its anchor
    public <T> Page<T> page(List<T> all, String address) {
        return page(all, address, 0);
    }

    /// @param index of the item whose page to show if none is requested
    public <T> Page<T> page(List<T> all, String address, int index) {
        Optional<Integer> requested = requested();
        int pages = Math.max(1, Math.ceilDiv(all.size(), size));
        int number = Math.clamp(requested.orElse(index / size + 1), 1, pages);
        var links = new Page.Links(
                number > 2 ? link(address, 1) : Optional.empty(),
                number > 1 ? link(address, number - 1) : Optional.empty(),
                "Page " + number + " of " + pages,
                number < pages ? link(address, number + 1) : Optional.empty(),
                number < pages - 1 ? link(address, pages) : Optional.empty());
        int before = (number - 1) * size;
        List<T> items = all.subList(before, Math.min(before + size, all.size()));
        return new Page<>(items, before, all.size(), requested.isPresent(), links);
    }

    /// The address of the requested page, for a form to return to.
    public String here(String address) {
        return requested().flatMap(number -> link(address, number)).orElse(address);
    }

    private Optional<Integer> requested() {
        return query.apply(parameter).filter(text -> text.matches("[0-9]{1,9}")).map(Integer::valueOf);
    }

    private Optional<String> link(String address, int number) {
        int anchor = address.contains("#") ? address.indexOf('#') : address.length();
        String separator = address.contains("?") ? "&" : "?";
        return Optional.of(
                address.substring(0, anchor) + separator + parameter + "=" + number + address.substring(anchor));
    }
}

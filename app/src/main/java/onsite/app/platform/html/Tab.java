package onsite.app.platform.html;

/// One link in a page's row of tabs, which `tabs.jte` shows.
public record Tab(String name, String address) {}

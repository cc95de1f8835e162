package onsite.app.platform.web;

/// One link in a page's row of tabs, which `tabs.jte` shows.
public record Tab(String name, String address) {}

@import onsite.app.platform.html.Tab
@param String current
@template.platform.html.tabs(
    label = "Progress",
    tabs = java.util.List.of(new Tab("Readiness", "/progress"), new Tab("Topics", "/roadmap"), new Tab("Submissions", "/submissions")),
    current = "/" + current)

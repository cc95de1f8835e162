@import onsite.app.platform.web.Tab
@param String current
@template.platform.web.tabs(
    label = "Progress",
    tabs = java.util.List.of(new Tab("Readiness", "/progress"), new Tab("Topics", "/roadmap"), new Tab("Submissions", "/submissions")),
    current = "/" + current)

@import onsite.app.platform.html.Tab
@param String current
@template.platform.html.tabs(
    label = "Job search",
    current = current,
    tabs = java.util.List.of(new Tab("Applications", "/applications"), new Tab("Offers", "/offers"), new Tab("Pay", "/pay"), new Tab("Interview day", "/day")))

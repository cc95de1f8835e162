@import onsite.app.platform.web.Tab
@param String current
@template.platform.web.tabs(
    label = "Job search",
    current = current,
    tabs = java.util.List.of(new Tab("Applications", "/applications"), new Tab("Offers", "/offers"), new Tab("Pay", "/pay"), new Tab("Interview day", "/day")))

@param onsite.app.platform.web.PageLayout chrome
@param String current
@template.platform.web.tabs(label = "Practice", tabs = chrome.kinds().get(), current = current)

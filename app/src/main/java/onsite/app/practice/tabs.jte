@param onsite.app.web.PageLayout chrome
@param String current
@template.web.tabs(label = "Practice", tabs = chrome.kinds().get(), current = current)

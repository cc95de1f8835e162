@import onsite.app.platform.web.PageLayout
@import onsite.app.interview.room.RoundInProgressView
@param PageLayout chrome
@param RoundInProgressView view
@template.platform.web.layout(
    chrome = chrome,
    script = "session.js",
    top = @`@template.interview.room.session-head(view = view)`,
    content = @`@template.platform.answers.bar(chrome = chrome, round = view.round().paused() ? "" : view.round().id().text())@template.interview.room.room(view = view)`)

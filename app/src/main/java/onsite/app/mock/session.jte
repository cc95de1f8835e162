@import onsite.app.web.PageLayout
@import onsite.app.mock.RoundInProgressView
@param PageLayout chrome
@param RoundInProgressView view
@template.web.layout(chrome = chrome, script = "session.js", top = @`@template.mock.session-head(view = view)`, content = @`@template.speaking.bar(chrome = chrome, round = view.round().paused() ? "" : view.round().id().text())@template.mock.room(view = view)`)

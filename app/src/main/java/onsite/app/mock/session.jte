@import onsite.app.web.PageLayout
@import onsite.app.mock.SessionView
@param PageLayout chrome
@param SessionView view
@template.web.layout(chrome = chrome, script = "session.js", top = @`@template.mock.session-head(view = view)`, content = @`@template.speaking.bar(chrome = chrome, round = view.round().paused() ? "" : view.round().id().text())@template.mock.room(view = view)`)

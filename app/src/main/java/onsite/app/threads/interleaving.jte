@import onsite.app.editor.ResultView
@import onsite.app.threads.InterleavingFigure
@param InterleavingFigure view
@param ResultView<?> page = null
@template.threads.order(table = view.table(), language = page == null ? "plain" : page.stored().submission().language().id())

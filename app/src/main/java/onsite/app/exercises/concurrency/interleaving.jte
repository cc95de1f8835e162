@import onsite.app.platform.editor.ResultView
@import onsite.app.exercises.concurrency.InterleavingFigure
@param InterleavingFigure view
@param ResultView<?> page = null
@template.exercises.concurrency.order(table = view.table(), language = page == null ? "plain" : page.stored().submission().language().id())

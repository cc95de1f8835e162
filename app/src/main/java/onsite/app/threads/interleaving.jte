@import onsite.app.editor.ResultView
@import onsite.app.threads.InterleavingFigure
@param InterleavingFigure view
@param ResultView<?> page
@template.threads.order(table = view.table(), language = page.stored().submission().language().id())

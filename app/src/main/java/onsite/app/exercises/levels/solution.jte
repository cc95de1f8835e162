@import onsite.app.platform.editor.Editorial
@param onsite.app.platform.editor.EditorRequest<onsite.catalog.LevelTask> view
@template.platform.editor.lesson(editorial = Editorial.readable(view.exercise().whole()), language = view.language().id())

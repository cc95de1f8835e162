@import onsite.app.platform.editorial.Editorial
@param onsite.app.platform.editor.EditorRequest<onsite.catalog.LevelTask> view
@template.platform.editorial.lesson(editorial = Editorial.readable(view.exercise().whole()), language = view.language().id())

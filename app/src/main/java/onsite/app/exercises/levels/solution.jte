@import onsite.app.exercises.coding.Editorial
@param onsite.app.platform.editor.EditorRequest<onsite.catalog.LevelTask> view
@template.exercises.coding.lesson(editorial = Editorial.readable(view.exercise().whole()), language = view.language().id())

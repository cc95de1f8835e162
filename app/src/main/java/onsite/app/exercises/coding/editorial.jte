@param onsite.app.exercises.coding.ProblemView view
@template.platform.editorial.lesson(editorial = view.editorial(), language = view.language(), hasDebugger = true)

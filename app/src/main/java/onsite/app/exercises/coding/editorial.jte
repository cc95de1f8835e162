@param onsite.app.exercises.coding.ProblemView view
@template.exercises.coding.lesson(editorial = view.editorial(), language = view.language())

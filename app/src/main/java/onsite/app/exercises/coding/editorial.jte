@param onsite.app.exercises.coding.ProblemView view
@if(view.problem().runsGeneratedCode())<p class="hint-line">A model wrote this. Its code passes the tests, but nobody has checked its explanation.</p>@endif
@template.platform.editor.lesson(editorial = view.editorial(), language = view.language(), hasDebugger = view.testsBy().isEmpty() || view.hasSandbox())

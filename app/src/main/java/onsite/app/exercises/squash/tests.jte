@import onsite.app.exercises.squash.TestResultsFigure
@param TestResultsFigure view
@if(view.submitted())<p class="hint-line">From <code>tests.txt</code>. Tests that you added don't affect the verdict.</p>@endif
@template.platform.report.cases(cases = view.cases())

@import onsite.app.squash.TestResultsFigure
@param TestResultsFigure view
@if(view.submitted())<p class="hint-line">From <code>tests.txt</code>. Tests that you added don't affect the verdict.</p>@endif
@template.submissions.cases(cases = view.cases())

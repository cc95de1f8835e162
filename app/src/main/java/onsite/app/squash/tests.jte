@import onsite.app.squash.TestsFigure
@param TestsFigure view
@if(view.submitted())<p class="hint-line">From <code>tests.txt</code>. Tests that you added don't affect the verdict.</p>@endif
@template.submissions.cases(cases = view.cases())

@import onsite.app.career.applications.ApplicationView
@param ApplicationView view
!{var attach = "/lists/new?application=" + view.application().id();}
<section class="interview-ahead" id="problems" aria-labelledby="problems-title">
  <div class="list-head">
    <h2 id="problems-title">Problems</h2>
    @if(view.problems().isPresent())<a href="${view.problems().get().address()}">${view.problems().get().words()}</a>@endif
  </div>
  @if(view.problems().isPresent())
  <ul class="tasks" aria-label="Next on the list">
    @for(var problem : view.problems().get().next(3))
    <li><a href="${problem.address()}"><span class="name">${problem.name()}</span></a></li>
    @endfor
  </ul>
  <p><a href="${attach}">Use another list</a></p>
  @else
  <p>Have a list of what ${view.application().company()} asks? Paste it or choose a CSV or XLSX file, and your plan starts with those problems.</p>
  <p><a class="button" href="${attach}">Attach a list</a></p>
  @endif
</section>

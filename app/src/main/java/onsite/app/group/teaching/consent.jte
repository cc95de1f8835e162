@param onsite.app.group.teaching.MemberAssignmentsView view
@param String from
<section class="consent stack" aria-labelledby="consent">
  <h2 id="consent">@if(view.consent().isEmpty())Let your teachers see where you're stuck?@elseif(view.shares())You share with your teachers@else You don't share with your teachers@endif</h2>
  <p>${view.shares() ? "" : "If you agree, "}${view.teachers()}, and whoever becomes a teacher or administrator later, ${view.shares() ? "can" : "will"} see:</p>
  <ul>
    <li><b>Your name</b> when you're stuck on an assigned exercise, with the verdict and the test that fails.</li>
    <li>
      <b>Totals for the whole group:</b> how many people use an assigned plan,
      and how many have started or finished each exercise and mock loop.
      What you solved earlier counts, too. In a small group, they may be able to tell which one is you.
    </li>
    @if(view.sharesCompletion())
    <li>
      <b>What you've finished,</b> with your name: each assignment, and how many of its exercises you've done.
      You count in your classes' totals, too. They can download that list, and keep it after you stop sharing.
    </li>
    @endif
  </ul>
  <p>
    They never see your code, grades, times, notes, stories or offers, or anything that wasn't assigned.
    You get the assignments either way. You can stop sharing at any time, and it takes effect at once.
  </p>
  @if(view.shares())
  <form class="row" method="post" action="/assignments/completion">
    @if(view.sharesCompletion())<button name="share" value="no">Hide what I've finished</button>
    @else
    <p class="completion">You can also let them see your name next to the assignments you've finished and the number of exercises you've done. They can download that list and keep it.</p>
    <button name="share" value="yes">Show what I've finished</button>@endif
  </form>
  @endif
  <form class="row" method="post" action="/assignments/consent">
    @if(!view.shares())
    <label class="completion">
      <input type="checkbox" name="completion" value="yes">
      Also let them see my name next to the assignments I've finished and the number of exercises I've done.
      They can download that list and keep it.
    </label>
    @endif
    <input type="hidden" name="from" value="${from}">
    @if(!view.shares())<button name="share" value="yes">Share</button>@endif
    @if(view.consent().orElse(true))<button name="share" value="no">${view.shares() ? "Stop sharing" : "Don't share"}</button>@endif
    @if(from.equals("today"))<a href="/assignments">See what they would see</a>@endif
  </form>
</section>

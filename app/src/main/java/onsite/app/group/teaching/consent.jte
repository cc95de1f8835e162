@import onsite.app.group.teaching.MemberAssignmentsView
@param MemberAssignmentsView view
@param String from
<section class="consent stack" aria-labelledby="consent">
  <h2 id="consent">@if(view.consent().isEmpty())Let your teachers see where you're stuck?@elseif(view.shares())You share with your teachers@else You don't share with your teachers@endif</h2>
  <p>${view.shares() ? "" : "If you agree, "}${view.teachers()}, and whoever becomes a teacher or administrator later, ${view.shares() ? "can" : "will"} see:</p>
  <ul>
    <li><b>Your name</b> when you're stuck on an assigned exercise, with the verdict and the input that fails.</li>
    <li>
      <b>Totals for the whole group:</b> how many people use an assigned plan,
      and how many have started or finished each exercise and mock loop.
      What you solved earlier counts, too. In a small group, they may be able to tell which one is you.
    </li>
    @if(view.sharesCode())
    <li><b>Your code</b> for an exercise while it's assigned to you: every submission and every run on the examples, with its result and time.</li>
    @endif
    @if(view.sharesCompletion())
    <li>
      <b>What you've finished,</b> with your name and member ID: each assignment, and how many of its exercises you've done.
      You count in your classes' totals, too. They can download that list, and keep it after you stop sharing.
    </li>
    @endif
  </ul>
  <p>
    They never see your notes, stories or offers. Your ${view.sharesCode() ? "other " : ""}code, your mock rounds and your grades stay private, unless you share one yourself.
    You get the assignments either way. You can stop sharing at any time, and it takes effect at once.
  </p>
  !{String code = "read and comment on the code that you submit or run for an assigned exercise, with its result and time";}
  !{String completion = "see which assignments you've finished, and how many exercises, next to your name and member ID. They can download that list and keep it";}
  @if(view.shares())
  <form class="row" method="post" action="/assignments/code">
    @if(view.sharesCode())<button name="share" value="no">Hide my code</button>
    @else
    <p class="completion">You can also let them ${code}.</p>
    <button name="share" value="yes">Share my code</button>@endif
  </form>
  <form class="row" method="post" action="/assignments/completion">
    @if(view.sharesCompletion())<button name="share" value="no">Hide what I've finished</button>
    @else
    <p class="completion">You can also let them ${completion}.</p>
    <button name="share" value="yes">Show what I've finished</button>@endif
  </form>
  @endif
  <form class="row" method="post" action="/assignments/consent">
    @if(!view.shares())
    <label class="completion"><input type="checkbox" name="code" value="yes"> Also let them ${code}.</label>
    <label class="completion"><input type="checkbox" name="completion" value="yes"> Also let them ${completion}.</label>
    @endif
    <input type="hidden" name="from" value="${from}">
    @if(!view.shares())<button name="share" value="yes">Share</button>@endif
    @if(view.consent().orElse(true))<button name="share" value="no">${view.shares() ? "Stop sharing" : "Don't share"}</button>@endif
    @if(from.equals("today"))<a href="/assignments">See what they would see</a>@endif
  </form>
</section>

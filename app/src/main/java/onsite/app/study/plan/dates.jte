@import onsite.app.platform.html.Icons
@import onsite.career.application.Appointment
@param onsite.app.study.plan.UpcomingDates dates
@if(!dates.all().isEmpty())
<section class="fixed-dates" aria-labelledby="fixed">
  <div class="list-head"><h2 id="fixed">Interviews and deadlines</h2></div>
  <ol class="tasks">
    @for(var each : dates.all())
    <li>
      <a href="/applications/${each.application().id()}">
        ${Icons.of("calendar")}
        <span class="name">${each.title()}</span>
        <small>${each.appointment().map(Appointment::words).orElse("")}</small>
        <span class="time">${each.when(dates.today())}</span>
      </a>
    </li>
    @endfor
  </ol>
</section>
@endif

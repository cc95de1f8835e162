<%-- Above the code during a mock round: its clock, and the way back. --%>
@import java.time.Duration
@import onsite.app.platform.submissions.EarlierWorkLock
@import onsite.exercise.text.HumanFormat
@param onsite.app.platform.rounds.RoundState round
@param java.time.Instant now
!{long used = round.used(now).toSeconds(); long most = 60L * round.plan().minutes();}
<div class="notice" id="in-round" data-fresh>
  <p class="${used > most ? "clock left over" : "clock left"}" role="timer" data-seconds="${used}" data-most="${most}" data-ticking="${round.paused() ? null : "true"}">
    <strong class="time">${HumanFormat.clock(Duration.ofSeconds(Math.abs(most - used)))}</strong> <span class="unit">${used > most ? "over" : "left"}</span>
  </p>
  <p>@if(round.paused())<b>The round is paused.</b> @endif${EarlierWorkLock.REASON} <a href="${round.address()}">Go to the round</a></p>
</div>

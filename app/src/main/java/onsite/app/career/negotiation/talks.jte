@import java.util.List
@import onsite.app.career.negotiation.RecruiterCallView
@param List<RecruiterCallView.Talk> talks
@param String person
@param boolean open = true
@for(var talk : talks)
<p class="day">${talk.day()}</p>
@for(var line : talk.lines())
!{boolean latest = open && talk == talks.getLast() && line == talk.lines().getLast();}
<p class="${latest ? "latest" : null}" id="${latest ? "latest" : null}"><b>${line.mine() ? "You" : person}</b> <span>${line.text()}</span></p>
@endfor
@endfor

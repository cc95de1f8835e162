<%-- A test of Merge Intervals, and the two intervals that are enough to break a common wrong solution. --%>
<figure class="shrinking">
  <svg class="sketch" viewBox="0 0 160 80" role="img" aria-label="Many overlapping intervals shrink to two, one inside the other">
    <path d="M4 12h22M34 12h28M12 23h34M52 23h16M4 45h14M26 45h20M54 45h12M10 56h30M48 56h20M4 67h18M30 67h26"/>
    <path class="failing" d="M8 34h54M28 39h14"/>
    <path d="M78 40h18m-5-5 5 5-5 5"/>
    <rect x="106" y="28" width="50" height="9" rx="2"/>
    <rect class="full failing" x="122" y="43" width="18" height="9" rx="2"/>
  </svg>
  <figcaption>Onsite shrinks a failing test until you can see the bug.</figcaption>
</figure>

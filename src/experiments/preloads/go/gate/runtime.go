// The gate of dsdebug. An overlay adds this file to package runtime, which every package may import, and which the race
// detector does not watch. The gate reports steps, and makes a goroutine wait where its plan says so.
//
// plan.ts writes the plan, and log.ts reads the reports. Shared state is kept in linked lists, because the race detector
// does watch maps and append. A step that was seen before allocates nothing.

package runtime

import "unsafe"

// How often one step of one line is reported. A loop may take it millions of times.
const (
	dsFirstReports = 12 // in the first test that has it
	dsLaterReports = 2  // in each later test, and during each of the first holds
	dsMostReports  = 64 // after these, only in a hold or when the count is a power of two
	dsFirstHolds   = 8
	dsTimerReports = 500
	dsEveryReport  = 1 << 62
)

// The frames above the gate that tell one place from another. The gate's own and the compiler's wrappers come on top.
const dsNearFrames = 6

// A hold of the plan, or the step that one waits for.
type dsFault struct {
	name, at           string
	index, nth, hits   int64    // with nth 0, every match counts
	ms, quietMs        int64    // ms is 0 for a step that is waited for
	until              *dsFault // that step
	isAwaited, hasCome bool
	next               *dsFault
}

// A line of source code. There is one for each text, however often the compiler has inlined it.
type dsLine struct {
	text                     string
	isHidden, isStd, isThird bool
	points                   *dsPoint
	next                     *dsLine
}

// One step of one line. If libraries take it for that line, each of their lines has a point too, and first has the count.
type dsPoint struct {
	name                       string
	via                        *dsLine
	first, next                *dsPoint
	faults                     *dsMatch
	hits, reports, room, round int64
}

type dsMatch struct {
	fault *dsFault
	next  *dsMatch
}

type dsFrame struct {
	pc   uintptr
	line *dsLine
	next *dsFrame
}

// A goroutine that must wait.
type dsStop struct {
	fault     *dsFault
	id, began int64
}

var ds struct {
	lock                    mutex
	isOn, reportsAll        bool
	isQuieting, isClockRead bool
	folder, roots           string
	fd                      int32
	id                      int64 // tells this process from the others that write to the log
	stops, round            int64
	hasMoved                bool // whether any goroutine has taken a step since the last look
	isRoundOfHold           bool
	faults                  *dsFault
	frames                  [1 << 12]*dsFrame
	sites                   [1 << 12]struct {
		site  *dsLine
		check uintptr // with site, it gives the hash of the frames, unless another thread is writing
	}
	lines       [1 << 10]*dsLine
	record      [1 << 15]byte
	length      int
	temporary   [64]string
	temporaries int
	alarmAt     int64
	alarm       func()
	isWatching  bool
}

// DsdebugBefore returns a function that calls first, and then fn. Package testing sets it, since runtime cannot keep closures.
var DsdebugBefore func(fn func(), first func(any), argument any) func()

func init() {
	plan := gogetenv("DSDEBUG_GO_PLAN")
	if plan == "" {
		return
	}
	ds.id, ds.round, ds.roots = nanotime(), 1, gogetenv("DSDEBUG_GO_ROOTS")
	log, flags := dsNext(&plan), dsNumber(dsNext(&plan))
	ds.folder, ds.reportsAll = dsNext(&plan), dsNext(&plan) != ""
	for last, hold := &ds.faults, new(dsFault); plan != ""; {
		f := new(dsFault)
		f.index, f.name, f.at = dsNumber(dsNext(&plan)), dsNext(&plan), dsNext(&plan)
		from := dsNext(&plan)
		f.nth, f.ms, f.quietMs = dsNumber(dsNext(&plan)), dsNumber(dsNext(&plan)), dsNumber(dsNext(&plan))
		if f.ms > 0 {
			hold = f
		} else {
			hold.until = f
		}
		if from == "" || dsHasEnd(argslice[0], from+".test") {
			*last, last = f, &f.next
		}
	}
	ds.fd = open(unsafe.StringData(log+"\x00"), int32(flags), 0)
	ds.isOn = ds.fd >= 0
	DsdebugNote("process", argslice[0], "")
}

// Takes the first line off a text.
func dsNext(text *string) string {
	end := 0
	for end < len(*text) && (*text)[end] != '\n' {
		end++
	}
	line := (*text)[:end]
	if *text = (*text)[end:]; *text != "" {
		*text = (*text)[1:]
	}
	return line
}

func dsNumber(digits string) (n int64) {
	for _, digit := range digits {
		n = 10*n + int64(digit-'0')
	}
	return n
}

func dsText(n int64) string {
	var digits [20]byte
	return string(itoa(digits[:], uint64(n)))
}

func dsHasStart(text, start string) bool {
	return len(text) >= len(start) && text[:len(start)] == start
}

// Whether a path is another, or ends with its whole names.
func dsHasEnd(path, end string) bool {
	at := len(path) - len(end)
	return at >= 0 && path[at:] == end && (at == 0 || path[at-1] == '/')
}

// DsdebugIsOn tells whether the gate may run here. Timers send on the system stack, and the scheduler holds locks.
func DsdebugIsOn() bool {
	gp := getg()
	return ds.isOn && gp == gp.m.curg && gp.m.locks == 0 && gp.m.mallocing == 0 && gp.m.preemptoff == ""
}

// A line that is known takes no lock, since most steps are the standard library's own, and end here.
func dsLineAt(pc uintptr) *dsLine {
	slot := &ds.frames[pc%uintptr(len(ds.frames))]
	for frame := *slot; frame != nil; frame = frame.next {
		if frame.pc == pc {
			return frame.line
		}
	}
	lock(&ds.lock)
	file, number := "<autogenerated>", 0
	if fn := FuncForPC(pc - 1); fn != nil {
		file, number = fn.FileLine(pc - 1)
	}
	// With -trimpath, a file is named by its import path.
	for roots := ds.roots; roots != "" && !dsHasStart(file, "/"); {
		if prefix, folder := dsNext(&roots), dsNext(&roots); dsHasStart(file, prefix) {
			file = folder + file[len(prefix):]
		}
	}
	text, bucket := file+":"+dsText(int64(number)), &ds.lines[(31*number+len(file))%len(ds.lines)]
	line := *bucket
	for line != nil && line.text != text {
		line = line.next
	}
	if line == nil {
		line = &dsLine{text: text, next: *bucket}
		line.isHidden = file == "<autogenerated>" || dsHasStart(file, DsdebugRoot+"runtime/") || file == DsdebugRoot+"sync/waitgroup.go"
		line.isStd = dsHasStart(file, DsdebugRoot) || dsHasEnd(file, "_testmain.go")
		for i := range file {
			line.isThird = line.isThird || dsHasStart(file[i:], "@v") || dsHasStart(file[i:], "/vendor/")
		}
		*bucket = line
	}
	atomicstorep(unsafe.Pointer(slot), unsafe.Pointer(&dsFrame{pc, line, *slot}))
	unlock(&ds.lock)
	return line
}

// Finds the user's line, which at most depth frames of the standard library may precede. via is that of a library between them.
func dsSite(depth int) (site, via *dsLine) {
	// To unwind takes microseconds. So what the nearest frames have decided is remembered by their addresses.
	var nearest [dsNearFrames + 4]uintptr
	hash := uintptr(depth)
	if !tracefpunwindoff() && !getg().m.hasCgoOnStack() {
		for _, pc := range nearest[:fpTracebackPCs(unsafe.Pointer(getfp()), nearest[:])] {
			hash = (hash<<5 ^ hash>>7 ^ pc) * 2654435761
		}
	}
	known := &ds.sites[hash>>8%uintptr(len(ds.sites))]
	if site = known.site; nearest[0] != 0 && known.check^uintptr(unsafe.Pointer(site)) == hash {
		return site, nil
	}
	decided := func(line *dsLine, at int) *dsLine {
		if at < dsNearFrames {
			known.site, known.check = line, hash^uintptr(unsafe.Pointer(line))
		}
		return line
	}
	var pcs [48]uintptr
	for at, pc := range pcs[:callers(2, pcs[:])] {
		switch line := dsLineAt(pc); {
		case line.isHidden || line.isStd && via != nil:
		case line.isStd:
			if depth--; depth < 0 {
				return decided(nil, at), nil
			}
		case !line.isThird && via == nil:
			return decided(line, at), nil
		case !line.isThird:
			return line, via
		case via == nil:
			via = line
		}
	}
	return via, nil
}

// The functions from here to dsReport need ds.lock.

func dsPointAt(name string, site, via *dsLine) *dsPoint {
	for point := site.points; point != nil; point = point.next {
		if point.via == via && point.name == name {
			return point
		}
	}
	point := &dsPoint{name: name, via: via}
	if point.first = point; via != nil {
		point.first = dsPointAt(name, site, nil)
	}
	point.next, site.points = site.points, point
	for f, last := ds.faults, &point.faults; f != nil; f = f.next {
		if (f.name == "" || f.name == name) && (f.at == "" || dsHasEnd(site.text, f.at) || via != nil && dsHasEnd(via.text, f.at)) {
			*last = &dsMatch{fault: f}
			last = &(*last).next
		}
	}
	return point
}

func (point *dsPoint) takesRoom() bool {
	if point.round != ds.round {
		point.round, point.room = ds.round, 0
		if point.reports == 0 {
			point.room = dsFirstReports
		} else if point.reports < dsMostReports || ds.isRoundOfHold {
			point.room = dsLaterReports
		}
	}
	if point.room--; point.room < 0 && point.hits&(point.hits-1) != 0 {
		return false
	}
	point.reports++
	return true
}

func dsAdd(text string) {
	for i := 0; i < len(text) && i < 4096; i++ {
		if ds.record[ds.length] = text[i]; text[i] == '\n' || text[i] == 0 {
			ds.record[ds.length] = '?'
		}
		ds.length++
	}
	ds.record[ds.length] = 0
	ds.length++
}

func dsAddNumber(n int64) {
	var digits [20]byte
	text := itoa(digits[:], uint64(n))
	dsAdd(unsafe.String(&text[0], len(text)))
}

func dsBegin(kind string) {
	seconds, nanos, _ := time_now()
	ds.length = 0
	dsAdd(kind)
	dsAddNumber(ds.id)
	dsAddNumber(int64(getg().goid))
	dsAddNumber(int64(getg().parentGoid))
	dsAddNumber(seconds*1e6 + int64(nanos)/1e3)
}

// A record is written at once, since a panic would lose a buffer.
func dsReport() {
	ds.record[ds.length-1] = '\n'
	write(uintptr(ds.fd), unsafe.Pointer(&ds.record), int32(ds.length))
}

// Counts a step, and reports at least its first few. The result has a fault if the goroutine must wait.
func dsPass(name string, depth int, detail string, objects []uintptr, first int64) (stop dsStop) {
	if !ds.hasMoved {
		ds.hasMoved = true
	}
	if !ds.reportsAll && first != dsEveryReport {
		return stop
	}
	site, via := dsSite(depth)
	if site == nil {
		return stop
	}
	lock(&ds.lock)
	point := dsPointAt(name, site, via)
	point.first.hits++
	isLogged := point.first.hits <= first
	for match := point.faults; match != nil; match = match.next {
		f := match.fault
		if f.ms == 0 && !f.isAwaited {
			continue
		}
		if f.hits++; f.ms == 0 {
			isLogged, f.hasCome = true, f.hits == f.nth
			f.isAwaited = !f.hasCome
		} else if (f.nth == 0 || f.hits == f.nth) && stop.fault == nil && (f.quietMs == 0 || !ds.isQuieting) {
			ds.stops++
			ds.isQuieting = ds.isQuieting || f.quietMs > 0
			stop = dsStop{f, ds.stops, nanotime()}
		}
	}
	if ds.reportsAll && point.first.takesRoom() || isLogged || stop.fault != nil {
		dsBegin("step")
		dsAdd(name)
		dsAdd(site.text)
		if via == nil {
			dsAdd("")
		} else {
			dsAdd(via.text)
		}
		dsAddNumber(point.first.hits)
		if dsAddNumber(stop.id); stop.fault == nil {
			dsAdd("")
		} else {
			dsAddNumber(stop.fault.index)
		}
		dsAdd(detail)
		for _, object := range objects {
			dsAddNumber(int64(object))
		}
		dsReport()
	}
	if stop.fault != nil && stop.fault.until != nil {
		until := stop.fault.until
		until.hits, until.isAwaited, until.hasCome = 0, true, false
	}
	if stop.fault != nil && stop.id <= dsFirstHolds {
		ds.round, ds.isRoundOfHold = ds.round+1, true
	}
	unlock(&ds.lock)
	return stop
}

// DsdebugStep is the gate of a step on an object in memory, such as a channel or a mutex.
func DsdebugStep(name string, depth int, object any) {
	objects := [...]uintptr{uintptr(efaceOf(&object).data)}
	dsWait(dsPass(name, depth, "", objects[:], 0))
}

// DsdebugIO is the gate of a step on a file or a socket. ports has the local one in its upper half.
func DsdebugIO(name, detail string, ports uintptr) {
	objects, first := [...]uintptr{ports}, int64(dsEveryReport)
	if dsHasStart(name, "after ") {
		first = 0
	}
	dsWait(dsPass(name, 24, detail, objects[:], first))
}

// DsdebugTimer is the gate after a timer was set. The core needs more of these, to tell which ran out during a hold.
func DsdebugTimer(name string, ns int64, channel any) {
	objects := [...]uintptr{uintptr(efaceOf(&channel).data)}
	if ns > 0 {
		var digits [20]byte
		micros := itoa(digits[:], uint64(ns/1e3))
		dsWait(dsPass(name, 1, unsafe.String(&micros[0], len(micros)), objects[:], dsTimerReports))
	}
}

func dsSelect(name string, cases *scase, count int) {
	var channels [8]uintptr
	if count > len(channels) {
		count = len(channels)
	}
	for i, one := range unsafe.Slice(cases, count) {
		channels[i] = uintptr(unsafe.Pointer(one.c))
	}
	dsWait(dsPass(name, 0, "", channels[:count], 0))
}

// Returns what a new goroutine runs in place of fn.
func dsStart(fn *funcval) *funcval {
	if fn == nil || DsdebugBefore == nil {
		return fn
	}
	stop := dsPass("goroutine start", 0, "", nil, 0)
	if stop.fault == nil {
		return fn
	}
	late := DsdebugBefore(*(*func())(unsafe.Pointer(&fn)), dsWaitFor, stop)
	return *(**funcval)(unsafe.Pointer(&late))
}

func dsWaitFor(stop any) { dsWait(stop.(dsStop)) }

// DsdebugClock notes that the user's code has read the clock. From then on, time matters even if no timer is due.
func DsdebugClock() {
	if !ds.isClockRead && ds.faults != nil {
		if site, _ := dsSite(1); site != nil {
			ds.isClockRead = true
		}
	}
}

// DsdebugNote reports something that is no step.
func DsdebugNote(kind, first, second string) {
	if DsdebugIsOn() {
		lock(&ds.lock)
		if kind == "test" {
			ds.round, ds.isRoundOfHold = ds.round+1, false
		}
		dsBegin(kind)
		dsAdd(first)
		dsAdd(second)
		dsReport()
		unlock(&ds.lock)
	}
}

// DsdebugIdentify reports what package runtime does not know of its process.
func DsdebugIdentify(pid int, folder string) { DsdebugNote("pid", dsText(int64(pid)), folder) }

// DsdebugAddTemporary notes a folder that this process has made. Nothing in it can be the user's.
func DsdebugAddTemporary(folder string) {
	if folder != "" {
		DsdebugNote("temporary", folder, "")
		lock(&ds.lock)
		ds.temporary[ds.temporaries%len(ds.temporary)] = folder
		ds.temporaries++
		unlock(&ds.lock)
	}
}

// DsdebugIsTemporary tells whether a path is in one of the latest such folders.
func DsdebugIsTemporary(path string) (is bool) {
	lock(&ds.lock)
	for _, folder := range &ds.temporary {
		is = is || folder != "" && dsHasStart(path, folder) && (path == folder || path[len(folder)] == '/')
	}
	unlock(&ds.lock)
	return is
}

// DsdebugDestroy waits until dsdebug has saved the files that an operation is about to destroy.
func DsdebugDestroy(operation, path, other string) {
	if !ds.reportsAll {
		return
	}
	lock(&ds.lock)
	ds.stops++
	id := ds.stops
	dsBegin("destroy")
	dsAddNumber(id)
	dsAdd(operation)
	dsAdd(path)
	dsAdd(other)
	dsReport()
	unlock(&ds.lock)
	for sign, end := dsSign(dsText(id)), nanotime()+10e9; !dsExists(sign) && nanotime() < end; {
		dsSleep(100e3)
	}
}

// The path of a file by which dsdebug tells this process something.
func dsSign(name string) string { return ds.folder + "/" + dsText(ds.id) + "-" + name + "\x00" }

func dsExists(path string) bool {
	fd := open(unsafe.StringData(path), 0, 0)
	return fd >= 0 && closefd(fd) == 0
}

// time.Sleep would advance the clock of testing/synctest.
func dsSleep(ns int64) {
	var never note
	notetsleepg(&never, ns)
}

func dsWait(stop dsStop) {
	f := stop.fault
	if f == nil {
		return
	}
	sign, end, blocked := dsSign(dsText(stop.id)), stop.began+f.ms*1e6, 0
	for now := nanotime(); now < end && blocked < 2; now = nanotime() {
		if f.until != nil && f.until.hasCome || dsExists(sign) {
			// The awaited step was reported before it was taken.
			for limit := now + 10e6; f.until != nil && !dsAreOthersIdle() && nanotime() < limit; {
				dsSleep(50e3)
			}
			break
		}
		if blocked++; f.quietMs == 0 || ds.isClockRead || !dsAreOthersBlocked(now+f.quietMs*1e6) {
			blocked = 0
		}
		if now-stop.began < 5e6 || end-now < 1e6 {
			dsSleep(100e3)
		} else {
			dsSleep(500e3)
		}
	}
	lock(&ds.lock)
	if f.until != nil {
		f.until.isAwaited = false
	}
	ds.isQuieting = ds.isQuieting && f.quietMs == 0
	dsBegin("resume")
	dsAddNumber(stop.id)
	dsReport()
	unlock(&ds.lock)
}

func dsAreOthersIdle() bool {
	return sched.npidle.Load() >= gomaxprocs-1 && runqempty(getg().m.p.ptr())
}

// Whether all other goroutines wait for each other, and no timer wakes one before this time.
func dsAreOthersBlocked(until int64) bool {
	areBlocked := dsAreOthersIdle() && timeSleepUntil() >= until
	if me := getg(); areBlocked {
		forEachG(func(gp *g) {
			status, reason := readgstatus(gp)&^_Gscan, gp.waitreason.String()
			switch {
			case gp == me:
			case status == _Grunnable || status == _Grunning:
				areBlocked = false
			case status == _Gsyscall || status == _Gwaiting:
				isBlocked := dsHasStart(reason, "chan ") || dsHasStart(reason, "select") || dsHasStart(reason, "sync.") ||
					reason == "semacquire" || reason == "sleep" || reason == "coroutine"
				areBlocked = areBlocked && (status == _Gwaiting && isBlocked || isSystemGoroutine(gp, false))
			}
		})
	}
	return areBlocked
}

// DsdebugWatch calls alarm if the tests can do nothing more before their time-out, or if dsdebug gives them up. With nil it stops.
func DsdebugWatch(timeout int64, alarm func()) {
	if ds.alarm, ds.alarmAt = alarm, maxWhen; timeout > 0 {
		// The timer of the time-out was started a moment ago.
		ds.alarmAt = nanotime() + timeout - timeout/20
	}
	if ds.isOn && ds.reportsAll && !ds.isWatching {
		ds.isWatching = true
		go dsWatch()
	}
}

func dsWatch() {
	sign, cgoCalls := dsSign("hang"), NumCgoCall()
	for looks := 0; ; dsSleep(10e6) {
		alarm := ds.alarm
		// A thread of C code may wake a goroutine at any time.
		if looks++; ds.hasMoved || NumCgoCall() != cgoCalls || !dsAreOthersBlocked(ds.alarmAt) {
			ds.hasMoved, looks = false, 0
		}
		switch {
		case alarm == nil:
			continue
		case looks >= 4:
			print("dsdebug: all goroutines are blocked, so the time-out of the tests is brought forward\n")
		case dsExists(sign):
			print("dsdebug: the run has reached its limit, so the time-out of the tests is brought forward\n")
		default:
			continue
		}
		if ds.alarmAt == maxWhen && looks >= 4 {
			fatal("all goroutines are asleep - deadlock!")
		}
		alarm()
		return
	}
}

id: asymmetric-partition
title: Asymmetric or partial partition
status: stable
severity: critical
summary: Traffic fails in only one direction, or between one pair of nodes, while both still reach others. Nodes disagree on which are alive.
aliases: [partial partition, one-way partition, non-transitive network, half-open link]
symptoms:
  - A and B cannot reach each other but both reach C
  - one node says a peer is down while the others see it as healthy
  - packets flow in one direction only
  - partial partition detected
  - some node pairs never connect
  - sessions come up between some pairs of nodes only
  - a node with a bad link reports healthy ones as failed
  - traffic works in one direction
  - a node can send but not receive
  - suspicions of one member are refuted by the others
  - UDP blocked while TCP works
  - node can send but does not receive
  - one node reaches only part of the members
  - a node declares peers failed that only it cannot reach
  - link works in one direction only
  - some nodes belong to both sides
  - leader can reach followers but clients cannot reach the leader
  - two of three nodes see each other, the third sees only one
  - node marks others as down although they are up
  - connectivity between some nodes is missing
  - peers are established with some nodes only
  - firewall drops one direction
  - reachable from some machines and not from others
  - some pods can be reached and others cannot
  - peering session comes up on one side only
  - A sees B but B does not see A
  - ping works in one direction and fails in the other
  - sessions stay idle or active to some peers
  - some routes are missing on one node
  - NAT or firewall lets only outgoing connections through
  - majority sees the node and one peer does not
  - half of the mesh is not established
  - one link is lossy
  - A reaches B but B does not reach A
  - packets go out, nothing comes back
  - only two of the machines cannot talk to each other, all other pairs work
  - each node lists a different set of members
  - one server is seen by some and reported missing by others
  - pods on this host reach most hosts but not that one
  - internal network is broken on one host while the client network works
  - node 1 sees 3, node 3 does not see 1
  - some peers are connected, with others the session never comes up
  - it hears the others but they do not hear it
  - from the office it works, between the two sites only one way
  - the monitor can reach the server, the clients cannot
  - one faulty link makes healthy nodes look dead to a single member
  - half of the nodes consider it alive
  - multicast is received but not sent
  - node can ping the master, the master cannot open a connection to the node
  - only traffic between two particular zones is lost
  - member is suspected by one peer alone
  - replica can reach the witness but not the primary
  - some BGP sessions are established, others stay in active
  - mesh is not complete, a few pairs lack a link
  - requests get there, the answers are lost
  - views of the membership differ from node to node
  - new pod is slow or unreachable from one host only
  - NAT lets connections out but none in
  - gossip over UDP is blocked and TCP works
accounts:
  - A can talk to B but B can't talk to A.
  - Server one sees both others, server two only server one. Each says something else about who is alive.
  - Requests get there, the replies never come back.
  - The new firewall rule lets packets out but not in.
  - Two of the five nodes can't reach each other while all the others can reach both.
  - Ping works from left to right and not from right to left.
  - The member gets everything from the leader but its own messages do not arrive anywhere.
  - From the application host the database is fine, from its replica it isn't reachable.
  - One pair of hosts has no connection since the route was changed; everyone else is connected to everyone.
  - It can send heartbeats and does not receive any, so it thinks that it's alone and the rest thinks that it is well.
  - The brokers can contact the controller, but the controller can't open a connection to one of them.
  - Only the traffic in one direction is lost, by a half-broken fibre.
  - The node hears nobody but keeps calling elections that the others receive.
  - Pods on node 3 can't reach those on node 5; any other combination works.
  - Behind address translation the peer can dial out, and nobody can dial in.
  - Node 1 considers node 3 as dead, node 2 has no problem with node 3.
  - The leader's messages reach the follower but the answers are dropped by the firewall, so it is replaced again and again although nothing crashed.
  - tcpdump shows SYN arriving and SYN-ACK leaving, which never gets to the other host.
  - Only the connection between the second and the fourth member is broken, and each reports the other one as failed.
  - One RabbitMQ node sees the partition, the other two do not.
  - Clients reach the new primary, the old primary doesn't, and the witness sees both.
  - Gossip from one side works, probes back do not; so the list of members is different on every host.
  - With a wrong advertise address others can't call it back, while it can call them.
  - Two availability zones don't see each other, the third sees both.
  - The replica can open a connection to the master, but the master can't ping the replica.
  - 'MTU problem: small packets get through in both directions, big ones only in one.'
  - The agent can send to the hub and never hears anything back.
  - 'Partial connectivity: A-B and B-C are fine, A-C isn''t.'
  - They can hear us, we can't hear them.
  - Two hosts have no contact with each other; for everyone else both are fine.
  - From here it's reachable, from there it isn't.
  - The members disagree about who is down.
  - What it sends arrives, what we send to it doesn't.
  - One cable, one direction dead.
  - Server two says three is gone, server one says three is there.
  - Only this one pair can't talk.
  - It can't be called back because of the address translation.
  - The others see the node, the node sees nobody.
  - One host can dial the seed, but nothing can dial that host. Ever since it joined, everybody gets a stream of messages about its death.
  - The bootstrap server lists my laptop as a peer, while on the laptop the list consists of just itself.
  - Two of the three say that all is up. Only the third insists that one of its neighbours is down.
  - A device on the far end of the chain can ping the root, but from the root I can't get to that device.
  - The office server can open a connection to our public one, and never the reverse. How should the public one push data to it?
  - 'The public server pings both the Raspberry and the home PC and they ping it. Between the Raspberry and the PC: nothing.'
  - My laptop reaches the lighthouse and no other machine, and those machines all talk with each other without trouble.
  - Devices in the branch office get to the VPN server, but from the server none of these devices answers.
  - The workloads on the new machine can browse the internet and ping the other hosts, but not the workloads there. The older machines have no such trouble.
  - The monitoring on infra-1 can't get at the alert service on infra-2. From the master and all compute machines that service answers.
  - A has its port open, B sits behind a router. A thinks it's connected, and every ping that B sends to A is lost.
  - What one server sends gets to all the others; nothing gets back to it. It raises its term and asks for votes without end, and the rest can't work.
  - Node 2 gets through to node 1, while each new dial from 1 to 2 is dropped by the firewall.
  - After my firewall rule machine A can still send to B and C, but hears neither of them, and the elections never settle.
  - We have ten hosts. The link between two of them went bad and the member lists on the ten all differ from one another.
  - n2 can't contact n1 but n3 can contact both. n2 keeps asking to be elected and n3 replies each time that there is a leader already.
  - My producer is connected to two brokers and can't open a connection to the third, which the other two talk to normally.
  - Who leaves the meeting and joins again can listen to all others, but nobody can listen to him.
  - Anna hears everybody and is heard by Ben alone. Ben and everybody hear each other. Dora hears Ben only.
  - 'Four computers on three networks: B gets no sound from C, C gets it from A and B, and D gets C''s but C doesn''t get D''s.'
  - In the voice room Tom hears Lisa, Lisa doesn't hear Tom, and the other two hear both of them.
  - The web phone plays what the desk phone says. At the desk phone there's silence.
  - From the two branch offices I can ping the printers at the main site. From the main site I can't ping anything in the branches.
  - My desktop gets no connection to the server until somebody on the server pings the desktop first.
  - If Peter's machine opens the connection all is fine. If mine does, it runs into a timeout, until his has called once.
  - From my phone I can get at each device behind the router. What these devices send toward the phone goes in and no reply comes out.
  - The worker in the container registers with the scheduler on my laptop, and then the scheduler can't open a connection to it to fetch the result.
  - The worker at home shows up in the cloud scheduler's list, but whatever is given to it fails, as the scheduler dials a 192.168 address.
  - Its heartbeats come in every second, and still each attempt to collect the finished result from that worker says "could not connect".
  - The login machine may talk to the compute machines, the compute machines may not talk back, so every worker gives up after a minute.
  - A container on the third manager answers calls from the first manager and from its own host. From the second the connection times out.
  - After some days web requests from two of our eight hosts to certain services time out, while the six others call the same address and port happily.
  - 'Pinging B from A: nothing. Pinging A from B: works. They are on the same virtual network.'
  - Through four of the five servers I can log in. The fifth only gets through to one neighbour and answers every query with an internal error.
  - The monitor at the third site has contact with both databases and calls them healthy. They have none with each other, so the copy falls behind.
  - We cut the line between the two data centres; the witness in a third one sees both and changes nothing, and every commit hangs.
  - Paris and Tokyo lost their line, London still talks with both. Since then some tables can be read in Paris and not be changed.
  - I cut the line between just two of our three servers, all run and the third has both, and yet the throughput went to zero.
signals:
  - { signal: partition-detected, from: any, weight: 1 }
  - { signal: peer-unreachable, from: peer, weight: 1 }
  - { signal: member-suspected, from: any, weight: 1 }
  - { signal: connection-timeout, from: any, weight: 1 }
  - { signal: election-started, from: culprit, weight: 1 }
  - { signal: higher-term-seen, from: any, weight: 1 }
  - { signal: vote-refused, from: any, weight: 1 }
expects:
  - exactly one pair (or one direction) is reported as broken; a third node keeps both links
  - the node that cannot reach the leader starts elections, which the other nodes reject because they still reach it
  - nodes are repeatedly suspected and then confirmed alive
  - calls between the affected pair time out while both respond to a third node
contradicts:
  - all other nodes lost the same node at the same time
  - the node reported as unreachable logs nothing
causes: [quorum-loss, leader-election-churn, split-brain, stale-leader, replication-lag, cascading-failure, message-loss, message-delay, membership-flapping, split-brain-recovery, partition-detection-delay, latency-spike, state-divergence, retry-storm, connection-exhaustion, throughput-collapse]
confusable:
  - { pattern: network-partition, tell: 'In a full partition all nodes on one side lose all on the other; here a third node reaches both.' }
  - { pattern: tls-auth-failure, tell: 'A rejected certificate or password is named in the error, and the TCP connection succeeds.' }
  - { pattern: dns-failure, tell: 'A name that one node resolves differently breaks one direction too; the error then names the resolver.' }
  - { pattern: leader-election-churn, tell: 'Elections that one node keeps starting, and that the others reject while they reach the leader, indicate this partition; elections from any node do not.' }
  - { pattern: membership-flapping, tell: 'In flapping all observers see the member leave and rejoin together; here the observers contradict each other at the same moment.' }
collect:
  - each node's view of every other node, as a matrix over time
  - a packet capture on both ends of the broken pair
  - firewall rules and routes on both hosts, and the MTU on the path
mitigations:
  - build the reachability matrix; the failing pair or direction identifies the link
  - drain or restart the node with the bad link so that the rest agrees on the membership
  - repair the link (firewall rule, route, cable, MTU, switch) before the node rejoins
  - enable pre-vote, check-quorum or indirect probes where the system has them
advice:
  lasting: test the links of <node> in both directions (nc -vz to the cluster ports), and check the firewall rules and routes at both ends
  over:
    - find what changed on the links of <node> at <time> (firewall rule, route, MTU, switch port), or it will recur
    - check that all members agree on the membership again
    - enable pre-vote, check-quorum or indirect probes where the system has them
findings:
  link:
    score:
      base: 0.04
      refusedWhileRunning: 0.4
      onlyReadTimeouts: -0.08
      sustained: 0.26
      pairOnly: 0.18
      connectTimeouts: 0.16
      oneCaller: 0.14
      reportsLoss: 0.12
      stillHeard: 0.22
      logging: 0.06
      silent: -0.08
      lostSeveral: -0.12
      minor: -0.16
      refused: -0.18
      keywords: -0.2
      closed: -0.24
      rejoins: -0.26
      noRoute: -0.4
    title:
      - <refusedWhileRunning?><center> was running but refused connections
      - <isMutual?><node> could not reach each other
      - <stillHeard?><from> lost <to>, but <hearers> still heard from <center>
      - <from> could not reach <to>
    summary:
      - <during>, <from> could not reach <to>.
      - <isMutual?>The other direction failed too.
      - <unaffected> reported no loss of contact, which suggests that only some links failed.
      - <hearers> still received messages from <center>, so that direction worked.
      - <refusedWhileRunning?><center> kept running while its port refused connections; check its listen address and firewall.
    against:
      noRoute: there was no route at all
      silent: <center> logged nothing meanwhile
      lostSeveral: <center> lost several nodes at once
verify:
  - each node reaches each other one, in both directions, on the cluster ports
  - the same rule, route or switch affecting other pairs; the excluded node not catching up
provoke: |
  # Three nodes a, b and c; run on node a. It stops receiving from b, b still receives from a, and c keeps
  # both links.
  B=10.0.0.2
  iptables -I INPUT -s "$B" -j DROP
  sleep 60
  iptables -D INPUT -s "$B" -j DROP
  # To block both directions, drop output as well.
  #   iptables -I OUTPUT -d "$B" -j DROP
  # Expected: a and b report each other as unreachable, and c reports neither. If b was the leader, a
  # requests votes and c rejects them, because c still reaches the leader. A reachability matrix has one
  # bad cell, not a row.
metrics: [peers that each node sees as up (a matrix), indirect versus direct probe failures, elections started per node, votes rejected because a leader is known, packet loss per direction]
alerts:
  - two nodes disagree on whether a third is alive for more than twice the failure-detection time. Nodes agree on a plain failure by then, so this means a partial partition.
  - one node starts three or more elections in five minutes that the others reject. A node that reaches its leader starts none.
incidents:
  - { title: 'A Byzantine failure in the real world', url: "https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/", system: etcd }
  - { title: 'A separated server enters an endless election loop and the others refuse its votes', url: "https://github.com/hashicorp/consul/issues/4084", system: Consul }
  - { title: 'A node that can send but not receive disrupts a whole Raft group', url: "https://github.com/Hoverbear/old-raft-rs/issues/27", system: c5 (Raft) }
references:
  - { title: 'Consul server log of rejected votes', url: "https://github.com/hashicorp/consul/issues/4084" }
false_positives:
  - one node notices the loss of a peer some seconds later than the others
  - a restarting peer is seen as up by some nodes and down by others for one probe interval
cases:
  fires:
    - symptoms: Node A and node B cannot reach each other, but both reach node C, so they disagree on who is alive.
    - symptoms: 'Traffic works in one direction only: the server receives from the agent, but its answers never get through.'
  quiet:
    - symptoms: All nodes of the second rack lost contact with the first.
    - symptoms: The certificate of one node has expired.
  confusable:
    - symptoms: A switch failed and one half of the cluster is cut off from the other half.
      expect: network-partition

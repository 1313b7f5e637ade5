#!/usr/bin/python3
"""The ROS nodes of a delivery robot: rover.py wheels|lidar|planner|missions."""
import random
import sys
import time

import rospy
from std_msgs.msg import Float32, Float32MultiArray, Float64MultiArray
from std_srvs.srv import SetBool, Trigger

heard = {}


def listen(topic, kind):
    heard[topic] = None
    rospy.Subscriber(topic, kind, lambda _: heard.update({topic: time.monotonic()}), queue_size=1)


def fresh(topic):
    """The watchdog that a robot has on what it steers by."""
    if heard[topic] is None:
        return False
    age = time.monotonic() - heard[topic]
    if age > 2:
        rospy.logwarn("No message on %s for %.1f s", topic, age)
    return age <= 2


def ticks(hertz):
    rate = rospy.Rate(hertz)
    for tick in range(3600 * hertz):
        if rospy.is_shutdown():
            return
        yield tick
        rate.sleep()


def call(service, kind, *request):
    try:
        return rospy.ServiceProxy(service, kind)(*request)
    except (rospy.ROSException, rospy.ServiceException, OSError) as error:
        rospy.logerr("Call of %s failed: %s", service, error)


def wheels():
    odom = rospy.Publisher("/odom", Float32, queue_size=10)
    rospy.Service("/set_brake", SetBool, lambda request: (True, "on" if request.data else "off"))
    listen("/cmd_vel", Float32)
    for tick in ticks(5):
        odom.publish(tick * 0.1)
        if tick % 10 == 0 and fresh("/cmd_vel") and tick % 30 == 0:
            rospy.loginfo("Odometer %.1f m, battery %.1f V", tick * 0.1, 25.2 - tick / 2000)


def lidar():
    beams = int(rospy.get_param("~beams"))
    kind = Float32MultiArray if rospy.get_param("~release") == 1 else Float64MultiArray
    scan = rospy.Publisher("/scan", kind, queue_size=10)
    for tick in ticks(5):
        scan.publish(data=[random.uniform(0.5, 12) for _ in range(beams)])
        if tick % 30 == 0:
            rospy.loginfo("Scan %d, %d beams", tick, beams)


def planner():
    def plan(_):
        call("/set_brake", SetBool, False)
        route = "%d waypoints" % random.randint(4, 30)
        rospy.loginfo("Planned a route of %s", route)
        return True, route

    speed = rospy.Publisher("/cmd_vel", Float32, queue_size=10)
    listen("/scan", Float32MultiArray)
    listen("/odom", Float32)
    rospy.Service("/make_plan", Trigger, plan)
    for tick in ticks(5):
        if tick % 10 == 0:
            sees = all([fresh("/scan"), fresh("/odom")])
        speed.publish(0.5 if sees else 0)


def missions():
    pause = rospy.get_param("~pause", 2)
    rospy.wait_for_service("/make_plan")
    for number in range(1, rospy.get_param("~count", 1000) + 1):
        rospy.sleep(pause)
        if rospy.is_shutdown():
            return
        answer = call("/make_plan", Trigger)
        if answer:
            rospy.loginfo("Mission %d accepted: %s", number, answer.message)


if __name__ == "__main__":
    rospy.init_node(sys.argv[1])
    try:
        {role.__name__: role for role in (wheels, lidar, planner, missions)}[sys.argv[1]]()
    except rospy.ROSInterruptException:
        pass
